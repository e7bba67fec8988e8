package io.ringkv.node.core.service.copy;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.follow.Positions;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.collection.CollectionDiff;
import io.ringkv.redis.rdb.RdbTarget;
import io.ringkv.redis.rdb.ReplicaCommands;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.PageReader;
import io.ringkv.redis.tree.Steps;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The commands that take a live copy from one snapshot of this primary's slots, the base, to the next. */
final class Round {
    private static final int BYTES_MAX = 512 << 10;

    // In the unit of PageReader.spend.
    private static final int STEPS_PER_ROW = 25;
    private static final int BYTES_PER_STEP = 64;

    /** A slot that has changed, as it was at the time of the new snapshot. */
    record ChangedSlot(
            int number,
            SlotWrites writes,
            Version position,
            Version newest,
            Version flushMark,
            boolean hasGap) {

        /**
         * @param position that of the copy
         * @param durability with which writes are committed
         */
        static ChangedSlot of(
                PrimaryRole role, SlotWrites writes, Version position, Durability durability) {
            return new ChangedSlot(
                    role.slotNumber(),
                    writes,
                    position,
                    role.newest(),
                    role.slot().watermarks().flushed(),
                    writes.needsScan()
                            && (Positions.isGap(role, position)
                                    || durability != Durability.FSYNC
                                            && skipsTerm(role, position)));
        }

        /** No node knows where an earlier term began, so it may have begun without unsynced writes that the copy has. */
        private static boolean skipsTerm(PrimaryRole role, Version position) {
            SlotReport recovered = role.recovered();
            return recovered != null && position.term() < recovered.syncedTerm();
        }
    }

    /** The copy cannot continue, and needs a new snapshot. */
    static final class CopyStoppedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        CopyStoppedException(String reason) {
            super(reason);
        }
    }

    private final RdbTarget target;
    private final @Nullable FrozenRows base;
    private final FrozenRows next;

    /** The slots that need a scan. Scanning the next base itself would use it up. */
    private final @Nullable FrozenRows scanned;

    private final long expiredByMs;
    private final List<ChangedSlot> slots;
    private final Steps ofSlots;
    private final CommandBuffer out;
    private final ReplicaCommands commands;

    /** The collection that is being sent. */
    private @Nullable Steps ofKey;

    private String keyName = "";
    private long steps;
    private boolean isDone;

    /**
     * Freezes the rows.
     *
     * @param ownSlots all slots of this primary
     * @param id that of the copy, which is random
     * @param expiredByMs the copy may lack the keys of the base that have expired by then
     */
    Round(
            Rows rows,
            SlotSet ownSlots,
            @Nullable FrozenRows base,
            List<ChangedSlot> slots,
            RdbTarget target,
            String id,
            long expiredByMs,
            CommandBuffer out) {
        BitSet toScan = new BitSet();
        slots.forEach(slot -> toScan.set(slot.number, slot.writes.needsScan()));
        this.out = out;
        this.target = target;
        this.base = base;
        this.next = new FrozenRows(rows, ownSlots);
        this.scanned = toScan.isEmpty() ? null : new FrozenRows(rows, SlotSet.of(toScan));
        this.expiredByMs = expiredByMs;
        this.slots = slots;
        this.ofSlots = Steps.ofEach(slots.iterator(), this::begin);
        this.commands = new ReplicaCommands(target, "ringkv-marker-" + id, out);
    }

    List<ChangedSlot> slots() {
        return slots;
    }

    /** Returns the work so far, in the unit of {@link PageReader#spend}. */
    long steps() {
        return steps;
    }

    boolean isDone() {
        return isDone;
    }

    /** Whether the commands so far end within a transaction. */
    boolean isInTransaction() {
        return out.isInTransaction();
    }

    boolean isInvalidated() {
        return Stream.of(base, next, scanned)
                .anyMatch(rows -> rows != null && rows.isInvalidated());
    }

    /**
     * Returns the next commands.
     *
     * @throws CopyStoppedException if the copy cannot be brought up to date
     */
    byte[] read(long stepsMax) {
        long end = steps + stepsMax;
        try {
            while (!isDone && steps < end && out.length() < BYTES_MAX) {
                step();
            }
        } catch (ReplicaCommands.UnloadableKeyException e) {
            throw new CopyStoppedException(
                    target.refusal(keyName, String.valueOf(e.getMessage())) + RdbTarget.ADVICE);
        } catch (DamagedCollectionException e) {
            throw new CopyStoppedException("the collection " + keyName
                    + " has lost some of its data; delete or restore that key");
        }
        if (isDone) {
            out.commit();
        }
        steps += out.length() / BYTES_PER_STEP;
        return out.take();
    }

    private void step() {
        if (ofKey != null) {
            ofKey = ofKey.step() ? ofKey : null;
        } else {
            isDone = !ofSlots.step();
        }
    }

    private Steps begin(ChangedSlot slot) {
        out.select(slot.number);
        if (!slot.writes.needsScan()) {
            return Steps.forEach(
                    slot.writes.keys().iterator(),
                    key -> send(slot, key.bytes(), find(next, slot, key.bytes())));
        }
        FrozenRows rows = Objects.requireNonNull(scanned);
        Steps newer = scan(rows, slot, key -> sendIfNewer(slot, key, rows.row()));
        if (!slot.hasGap) {
            return newer;
        }
        FrozenRows old = baseOf(slot);
        if (old == null) {
            throw new CopyStoppedException("the changes in slot " + slot.number
                    + " since the copy's position are no longer known");
        }
        return newer.then(() -> scan(old, slot, key -> {
            if (find(next, slot, key) == null) {
                commands.delete(key);
            }
        }));
    }

    private @Nullable FrozenRows baseOf(ChangedSlot slot) {
        return base != null && base.has(slot.number) && !slot.writes.lacksBase() ? base : null;
    }

    private Steps scan(FrozenRows rows, ChangedSlot slot, Consumer<byte[]> action) {
        return () -> {
            byte[] key = rows.nextKey(slot.number);
            steps += 2;
            if (key != null && !PageKeys.isReserved(key)) {
                action.accept(key);
            }
            return key != null;
        };
    }

    private void sendIfNewer(ChangedSlot slot, byte[] key, Row row) {
        steps += STEPS_PER_ROW + row.length() / BYTES_PER_STEP;
        Version changed = row.isBelow(slot.flushMark) ? slot.flushMark : row.version();
        if (changed.compareTo(slot.position) > 0) {
            send(slot, key, row);
        }
    }

    private void send(ChangedSlot slot, byte[] key, @Nullable Row row) {
        if (row == null || !row.holdsKey() || row.isBelow(slot.flushMark)) {
            commands.delete(key);
        } else if (row.type() == ValueType.STRING && !row.hasPages()) {
            commands.set(key, row);
        } else {
            keyName = KeyText.forMessage(Slots.databaseOf(slot.number), key);
            ofKey = commands.update(
                    key,
                    row.hasPages() ? inCopy(slot, key) : null,
                    new CollectionDiff.Stored(row, pages(next, slot)),
                    page -> isUnchanged(slot, page));
        }
    }

    /** Returns the value that the copy has; null if it has none, or if that is not known. */
    private CollectionDiff.@Nullable Stored inCopy(ChangedSlot slot, byte[] key) {
        FrozenRows rows = baseOf(slot);
        Row row = rows == null ? null : find(rows, slot, key);
        return rows == null
                        || row == null
                        || !row.holdsKey()
                        || row.isBelow(slot.flushMark)
                        || row.hasExpiredAt(expiredByMs)
                ? null
                : new CollectionDiff.Stored(row, pages(rows, slot));
    }

    private boolean isUnchanged(ChangedSlot slot, PageId page) {
        if (!slot.writes.needsScan()) {
            return !slot.writes.hasWritten(page);
        }
        Row row = find(next, slot, page.rowKey(slot.number));
        return row != null && row.version().compareTo(slot.position) <= 0;
    }

    private PageReader pages(FrozenRows rows, ChangedSlot slot) {
        return new PageReader() {
            @Override
            public @Nullable Page read(PageId id) {
                return Page.of(find(rows, slot, id.rowKey(slot.number)));
            }

            @Override
            public void spend(long more) {
                steps += more;
            }
        };
    }

    private @Nullable Row find(FrozenRows rows, ChangedSlot slot, byte[] key) {
        steps += STEPS_PER_ROW;
        return rows.find(slot.number, key);
    }

    /** Ends the round, and returns the new snapshot, which the caller must close. */
    FrozenRows end() {
        if (scanned != null) {
            scanned.close();
        }
        return next;
    }
}
