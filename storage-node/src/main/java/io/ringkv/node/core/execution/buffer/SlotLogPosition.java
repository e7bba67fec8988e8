package io.ringkv.node.core.execution.buffer;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.tree.PageId;

/**
 * The position in a slot's log against which an operation is evaluated. The result is valid only as long as nothing
 * else is appended to the log.
 *
 * @param purged the slot's purge mark: tombstones up to this version are purged
 * @param pagesAllocated how many page ids of this position earlier operations have used
 * @param keys the number of keys in a slot that is a whole database; known only on its primary
 */
public record SlotLogPosition(
        int slot,
        long term,
        long lastSequence,
        Version purged,
        Rules rules,
        long pagesAllocated,
        long keys) {
    public SlotLogPosition(int slot, long term, long lastSequence, Version purged, Rules rules) {
        this(slot, term, lastSequence, purged, rules, 0, 0);
    }

    /** Returns the position for a later transaction of the same batch, whose page ids must differ. */
    public SlotLogPosition afterPages(long count) {
        return new SlotLogPosition(slot, term, lastSequence, purged, rules, count, keys);
    }

    public static SlotLogPosition of(PrimaryRole role) {
        return new SlotLogPosition(
                role.slotNumber(),
                role.term(),
                role.lastSequence(),
                role.slot().watermarks().purged(),
                role.rules(),
                0,
                role.slotNumber() < Slots.COUNT ? 0 : role.slot().counts().keys());
    }

    /** Whether this is still the end of the slot's log, and the role still serves the slot. */
    public boolean isLogEndOf(PrimaryRole role) {
        return !role.hasEnded() && role.lastSequence() == lastSequence;
    }

    /** Returns the id before that of the first page that the operation creates. */
    public PageId pageId() {
        return new PageId(term, lastSequence, pagesAllocated);
    }

    /** Returns the version of the operation's row with this number, counted from 1. */
    Version next(int number) {
        return new Version(term, lastSequence + number);
    }
}
