package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.Audience;
import io.ringkv.node.core.execution.buffer.NewestRows;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.SlotLogPosition;
import io.ringkv.node.core.execution.read.KeyPrefetch;
import io.ringkv.node.core.execution.read.KeyPrefetch.Use;
import io.ringkv.node.core.execution.read.ReadCounts;
import io.ringkv.node.core.execution.script.CommandEngine;
import io.ringkv.node.core.execution.script.TimeSliceBudget;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.model.HashedKeys;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.tree.Page;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Evaluates a command, script or batch on any slots of the consistency group, within one time slice (rule O1). */
final class GroupEvaluator {
    /** With these costs, a time slice reads about 4,000 small rows, or 8 MiB. */
    private static final int STEPS_PER_ROW = 6;

    private static final int BYTES_PER_STEP = 256;

    private static final Row ABSENT = Row.tombstone(0, new byte[0], Version.NONE, null);

    private final RoleTable roles;
    private final Rows rows;
    private final KeyPrefetch prefetch;
    private final AccessTimes accessTimes;
    private final Audience audience;
    private final CommandEngine engine;
    private final Predicate<PrimaryRole> isLocked;
    private final ReadCounts readCounts;
    private final LoadMeter load;

    GroupEvaluator(
            RoleTable roles,
            Rows rows,
            AccessTimes accessTimes,
            Audience audience,
            CommandEngine engine,
            Predicate<PrimaryRole> isLocked,
            ReadCounts readCounts,
            LoadMeter load) {
        this.readCounts = readCounts;
        this.load = load;
        this.roles = roles;
        this.rows = rows;
        this.prefetch = new KeyPrefetch(roles, rows);
        this.accessTimes = accessTimes;
        this.audience = audience;
        this.engine = engine;
        this.isLocked = isLocked;
    }

    /** Whether the request runs in the group, and may need more than its first slot. */
    static boolean accepts(DataRequest request) {
        return request.isOrdered()
                && request.database() == 0
                && (request.isCrossSlot() || request.action().hasScript());
    }

    /** Returns null if the operation exceeds its time slice within its first slot. */
    CommandEvaluator.@Nullable Decision evaluate(
            long now, Operation operation, OperationRows firstRows) {
        HashedKeys keys = operation.action() instanceof CommandAction command
                ? prefetch(command)
                : HashedKeys.NONE;
        engine.libraryDraft().discard();
        TimeSliceBudget budget = new TimeSliceBudget();
        BooleanSupplier isExhausted = budget::isExhausted;
        RowKeyStore first = new RowKeyStore(firstRows, isExhausted, operation.seed());
        GroupStore store = newStore(now, operation, first, isExhausted);
        store.expect(keys, 0, keys.size());
        store.countReads(
                operation.isWrite() ? 0 : operation.action().keyCount() - 1,
                operation.key().bytes());
        try {
            Reply reply = CommandEvaluator.evaluate(operation.request(), store, engine, budget);
            boolean isMarked = !reply.isError() && crossesSlots(operation, store);
            if (isMarked) {
                load.recountAsTransaction(operation.slot());
            }
            return new CommandEvaluator.Decision(
                    firstRows,
                    isMarked ? reply.with(OperationReplies.CROSS_SLOT_FIELD, "1") : reply,
                    List.of(),
                    null,
                    store.others());
        } catch (StoppedException e) {
            if (first.hasLeftSlot()) {
                return new CommandEvaluator.Decision(firstRows, CommandEvaluator.LEFT_SLOT);
            }
            return crossesSlots(operation, store)
                    ? new CommandEvaluator.Decision(
                            firstRows, CommandEvaluator.LONG_IN_SEVERAL_SLOTS)
                    : null;
        }
    }

    GroupStore newStore(
            long now, Operation operation, RowKeyStore first, BooleanSupplier isExhausted) {
        return new GroupStore(
                first,
                new OtherSlots(now, operation, first),
                isExhausted,
                operation.seed(),
                operation.isWrite());
    }

    private HashedKeys prefetch(CommandAction command) {
        List<byte[]> names = command.keys();
        HashedKeys keys =
                new HashedKeys(0, names.subList(0, Math.min(KeyPrefetch.KEYS_MAX, names.size())));
        // A delete often finds nothing to write.
        boolean writes =
                command.writes() && command.args().command().merge() != Declaration.Merge.SUM;
        prefetch.addAll(keys, writes ? Use.WRITE : Use.READ);
        prefetch.run();
        return keys;
    }

    private static boolean crossesSlots(Operation operation, GroupStore store) {
        return operation.request().isCrossSlot() || store.hasUsedOtherSlots();
    }

    private final class OtherSlots implements GroupStore.Source {
        private final long now;
        private final RowKeyStore first;
        private final boolean writes;
        private final boolean touchesKeys;

        /** Nothing has been read for a run before its evaluation, and it records its accesses itself. */
        private final boolean isRun;

        /** The number of declared keys is bounded already, so those in memory cost only their bytes. */
        private int freeRows;

        private long storeReads = rows.storeReads();

        // A key that turns out to need a buffer is read twice in a row.
        private @Nullable Key lastKey;
        private @Nullable Row lastRow;

        OtherSlots(long now, Operation operation, RowKeyStore first) {
            this.now = now;
            this.first = first;
            this.freeRows = operation.action().keyCount();
            this.writes = operation.isWrite();
            this.isRun = operation.request().isRun();
            this.touchesKeys = operation.touchesKeys() && !isRun;
        }

        private @Nullable PrimaryRole roleUnlessBusy(int slot) {
            PrimaryRole role = roles.of(slot);
            return role != null
                            && role.serves()
                            && role.active()
                            && !role.holdsRequests()
                            && !isLocked.test(role)
                    ? role
                    : null;
        }

        /**
         * A buffer would cost an {@code MGET}, or a {@code DEL} of missing keys, more than its reads. It is needed to delete an
         * expired value, to wait for a commit, and for a value that may be changed.
         */
        @Override
        public @Nullable Row readUnbuffered(
                int slot, Key key, boolean hasBuffer, boolean mayChange, Rows.Need need) {
            PrimaryRole role = hasBuffer && writes
                            || slot == first.slot() && !isRun
                            || PageKeys.isReserved(key.bytes())
                    ? null
                    : roleUnlessBusy(slot);
            if (role == null) {
                return null;
            }
            lastRow = charged(rows.find(slot, key, need));
            lastKey = key;
            Row row = Objects.requireNonNullElse(lastRow, ABSENT);
            if (row.hasExpiredAt(first.nowMs())
                    || mayChange && row.holdsKey()
                    || row.hasUnrecordedExpiryAt(first.nowMs())
                    || Committer.sequenceToAwait(role, row) > role.committed()) {
                return null;
            }
            if (touchesKeys && row.holdsKey()) {
                accessTimes.recordAccess(now, key);
            }
            return row;
        }

        @Override
        public void countRead(boolean exists) {
            readCounts.add(exists);
        }

        /** Each buffer bounds only its own rows. */
        private @Nullable Row charged(@Nullable Row row) {
            charge(row == null ? 0 : row.bytes().length);
            return row;
        }

        private void charge(long bytes) {
            boolean isFree = storeReads == rows.storeReads() && freeRows-- > 0;
            storeReads = rows.storeReads();
            first.spend((isFree ? 0 : STEPS_PER_ROW) + bytes / BYTES_PER_STEP);
        }

        @Override
        public @Nullable SlotBuffer open(int slot) {
            PrimaryRole role = roleUnlessBusy(slot);
            return role == null
                    ? null
                    : new SlotBuffer(
                            role,
                            new OperationRows(
                                    rowsOf(slot),
                                    SlotLogPosition.of(role),
                                    first.nowMs(),
                                    first.limits(),
                                    audience));
        }

        private NewestRows rowsOf(int slot) {
            return new RowsWithUsage(rows, slot, accessTimes, now) {
                @Override
                public @Nullable Page readPage(Key key) {
                    Page page = super.readPage(key);
                    charge(page == null ? 0 : page.length());
                    return page;
                }

                @Override
                public @Nullable Row find(Key key) {
                    return key.equals(lastKey) && (lastRow == null || !lastRow.lacksValue())
                            ? lastRow
                            : charged(super.find(key));
                }

                @Override
                public @Nullable Row findMetadata(Key key) {
                    return key.equals(lastKey) ? lastRow : charged(super.findMetadata(key));
                }

                @Override
                public @Nullable Row findWithoutValue(Key key) {
                    Row row = key.equals(lastKey)
                            ? lastRow
                            : charged(rows.peekWithoutValue(slot, key));
                    return row == null ? null : row.withoutValue();
                }
            };
        }
    }
}
