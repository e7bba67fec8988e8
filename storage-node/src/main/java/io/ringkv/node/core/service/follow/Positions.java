package io.ringkv.node.core.service.follow;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

/**
 * For each slot, the version up to which a subscriber has received all changes. A slot without a version is one from
 * which it has received nothing.
 */
public final class Positions {
    private final long[] terms = new long[SlotSet.SLOTS];
    private final long[] sequences = new long[SlotSet.SLOTS];

    public Version of(int slot) {
        return new Version(terms[slot], sequences[slot]);
    }

    public void set(int slot, Version version) {
        terms[slot] = version.term();
        sequences[slot] = version.sequence();
    }

    /** Returns the positions of these slots. */
    public byte[] encode(SlotSet slots) {
        SlotVersions versions = new SlotVersions();
        slots.forEach(slot -> versions.add(slot, of(slot)));
        return versions.encode();
    }

    /**
     * Whether the subscriber may have missed deletes: it has no position in the slot, or tombstones above its position
     * are purged. The same holds if its position is ahead of this node's log, because the slot has lost writes.
     */
    public static boolean isGap(PrimaryRole role, Version position) {
        SlotReport recovered = role.recovered();
        boolean isLost = position.term() > role.term()
                || position.term() == role.term() && position.sequence() > role.lastSequence()
                || recovered != null
                        && position.term() < role.term()
                        && position.compareTo(newestVersionOf(recovered)) > 0;
        return position.isNone()
                || isLost
                || position.compareTo(role.slot().watermarks().purged()) < 0;
    }

    /** Whether the role's term began exactly at this position of an earlier term. */
    public static boolean isStartOfTerm(PrimaryRole role, Version position) {
        SlotReport recovered = role.recovered();
        return recovered != null
                && !position.isNone()
                && position.equals(newestVersionOf(recovered));
    }

    private static Version newestVersionOf(SlotReport report) {
        return new Version(report.syncedTerm(), report.position());
    }

    /** Sets the positions in the block. */
    public void update(byte[] block) {
        SlotVersions.decode(block, this::set);
    }
}
