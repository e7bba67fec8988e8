package io.ringkv.node.core.service.copy;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.service.follow.Positions;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.rdb.RdbTarget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** One live copy on one primary: the rows that the copy has of this primary's slots, and what has been written since. */
final class CopySource {
    /** The fields and the item of a reply with commands. */
    static final String IN_TRANSACTION = "in-transaction";

    static final String PAUSE_MICROS = "pause-us";

    /** Only the last reply of a round has it. */
    static final String POSITIONS = "POSITIONS";

    /** A snapshot keeps the store from deleting old files, so even an unchanged one is replaced. */
    private static final long BASE_NANOS_MAX = 1_000_000_000L;

    /** The work for one reply, in the unit of {@link PageReader#spend}. It follows the writes, so that they cannot starve the copy. */
    private static final long STEPS_MIN = 15_000;

    private static final long STEPS_MAX = 100_000;
    private static final long STEPS_PER_WRITE = 100;
    private static final long PAUSE_MICROS_MAX = 2_000_000;

    /** In place of the number of a joint round. */
    static final long ALONE = 0;

    static final Reply INTERRUPTED =
            Reply.error(ErrorCode.UNAVAILABLE, "the round has been interrupted; start another");

    private final String id;
    private final RdbTarget target;
    private final Rows rows;
    private final Durability durability;
    private final Positions positions = new Positions();
    private final WriteTracker tracker;
    private @Nullable FrozenRows base;
    private long baseAt;
    private long expiredByMs;

    private @Nullable Round round;
    private Map<Integer, SlotWrites> writesOfRound = Collections.emptySortedMap();
    private boolean hasSentCommands;

    /** The number of the round, if all primaries start it together. */
    private long jointRound = ALONE;

    private boolean isCaptured;

    /** Values of {@link WriteTracker#count}. */
    private long countAtRound;

    private long countAtReply;
    private long justifiedSteps;
    private long usedAt;
    private long aborts;

    /** @param roles those whose current rows the copy has */
    CopySource(
            long now,
            String id,
            RdbTarget target,
            Rows rows,
            Durability durability,
            List<PrimaryRole> roles,
            MemoryAccount memory) {
        this.id = id;
        this.target = target;
        this.rows = rows;
        this.durability = durability;
        this.tracker = new WriteTracker(roles, memory);
        this.usedAt = now;
        roles.forEach(role -> positions.set(role.slotNumber(), role.newest()));
    }

    WriteTracker tracker() {
        return tracker;
    }

    long usedAt() {
        return usedAt;
    }

    void use(long now) {
        usedAt = now;
    }

    /**
     * Makes the current rows the base, and returns their positions.
     *
     * @param atMs the copy lacks the keys that have expired by then
     */
    byte[] freezeBase(long now, SlotSet slots, long atMs) {
        base = new FrozenRows(rows, slots);
        baseAt = now;
        expiredByMs = atMs;
        return positions.encode(slots);
    }

    /** Returns the sequence of the role's term above which the copy may still need tombstones; -1 if it may need all. */
    long sequenceIn(PrimaryRole role) {
        Version position = positions.of(role.slotNumber());
        return position.term() == role.term() ? position.sequence() : -1;
    }

    /** Continues after a view change or a lost reply, from the positions that the copy has in the slots of these roles. */
    void resume(List<PrimaryRole> roles, byte[] encodedPositions) {
        Positions reached = new Positions();
        reached.update(encodedPositions);
        for (PrimaryRole role : roles) {
            int slot = role.slotNumber();
            tracker.checkTerm(role);
            if (!reached.of(slot).equals(positions.of(slot))) {
                positions.set(slot, reached.of(slot));
                tracker.dropBase(slot);
            }
        }
    }

    /** Freezes the rows for the next round, unless the copy has them. */
    void beginRound(long now, long nowMs, SlotSet slots, RoleTable roles) {
        if (base != null && base.isInvalidated()) {
            replaceBase(null);
        }
        if (tracker.isEmpty() && base != null && now - baseAt < BASE_NANOS_MAX) {
            return;
        }
        writesOfRound = tracker.take();
        List<Round.ChangedSlot> changed = new ArrayList<>();
        writesOfRound.forEach((slot, writes) -> {
            PrimaryRole role = roles.of(slot);
            if (role == null) {
                tracker.forget(slot);
            } else {
                changed.add(Round.ChangedSlot.of(role, writes, positions.of(slot), durability));
            }
        });
        expiredByMs = Math.max(expiredByMs, nowMs);
        round = new Round(
                rows,
                slots,
                base,
                changed,
                target,
                id,
                expiredByMs,
                new CommandBuffer(jointRound == ALONE));
        baseAt = now;
        justifiedSteps = STEPS_MIN + STEPS_PER_WRITE * (tracker.count() - countAtRound);
        countAtRound = tracker.count();
    }

    /** Returns the next commands of the round; an error unless its rows are {@linkplain #captured captured}. */
    Reply read() {
        if (!isCaptured) {
            return INTERRUPTED;
        }
        Round current = round;
        if (current == null) {
            clearRound();
            return lastReply(Reply.ok(), List.of());
        }
        if (current.isInvalidated()) {
            abortRound();
            return INTERRUPTED;
        }
        long steps = STEPS_MIN + STEPS_PER_WRITE * (tracker.count() - countAtReply);
        countAtReply = tracker.count();
        hasSentCommands = true;
        Reply reply;
        try {
            reply = Reply.ok().withBlock(current.read(Math.min(steps, STEPS_MAX)));
        } catch (Round.CopyStoppedException e) {
            abortRound();
            return Reply.error(ErrorCode.COMMAND_FAILED, String.valueOf(e.getMessage()));
        }
        if (!current.isDone()) {
            return current.isInTransaction() ? reply.with(IN_TRANSACTION, 1) : reply;
        }
        replaceBase(current.end());
        tracker.release(writesOfRound);
        clearRound();
        // A step takes about 0.1 microseconds. So work beyond that for the writes, such as
        // passing the pages of a large collection, gets a tenth of the time.
        long pause = Math.min(PAUSE_MICROS_MAX, Math.max(0, current.steps() - justifiedSteps));
        return lastReply(reply.with(PAUSE_MICROS, pause), current.slots());
    }

    private Reply lastReply(Reply reply, List<Round.ChangedSlot> changed) {
        BitSet slots = new BitSet();
        for (Round.ChangedSlot slot : changed) {
            positions.set(slot.number(), slot.newest());
            slots.set(slot.number());
        }
        return reply.withItem(Item.of(POSITIONS).withBlock(positions.encode(SlotSet.of(slots))));
    }

    long jointRound() {
        return jointRound;
    }

    /** Aborts the current round, and expects this one. */
    void prepare(long nextJointRound) {
        abortRound();
        jointRound = nextJointRound;
    }

    /** Call this once the rows of the round are committed. */
    void captured() {
        isCaptured = true;
    }

    /** Returns a number that changes whenever a round is aborted, or one that was about to begin. */
    long aborts() {
        return aborts;
    }

    /** The next round repeats the keys of this one. It sends them whole if the copy may have got some of them. */
    void abortRound() {
        aborts++;
        isCaptured = false;
        if (round != null) {
            round.end().close();
            tracker.giveBack(writesOfRound);
            if (hasSentCommands) {
                replaceBase(null);
            }
            clearRound();
        }
    }

    private void clearRound() {
        round = null;
        writesOfRound = Collections.emptySortedMap();
        hasSentCommands = false;
        isCaptured = false;
    }

    private void replaceBase(@Nullable FrozenRows newBase) {
        if (base != null) {
            base.close();
        }
        base = newBase;
    }

    /** Lets the store delete its old files. */
    void dropSnapshots() {
        abortRound();
        replaceBase(null);
    }

    void close() {
        dropSnapshots();
        tracker.close();
    }
}
