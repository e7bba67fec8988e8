package io.ringkv.node.core.storage.slot;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.KeyBisection;
import io.ringkv.node.port.KeyCursor;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Lists the keys of a database in order. The store's key list has flushed keys until their rows are deleted, which may take
 * minutes. Meanwhile a short list of the keys written since the flush takes its place, as long as it has all keys.
 */
public final class KeyLists {
    private static final int ENTRY_BYTES = 80;
    private static final int BYTES_MAX = 1 << 20;

    private final Rows rows;
    private final SlotTotals totals;
    private final LongSupplier epoch;
    private final MemoryAccount account;
    private final @Nullable NewKeys[] sinceFlush = new NewKeys[Slots.DATABASES];

    /** Each of these keys exists in a slot of this primary, so they are complete if their number is right. */
    private record NewKeys(
            long epoch, NavigableMap<byte[], Integer> slotsByKey, Reservation memory) {}

    public KeyLists(Rows rows, SlotTotals totals, LongSupplier epoch, MemoryAccount account) {
        this.rows = rows;
        this.totals = totals;
        this.epoch = epoch;
        this.account = account;
    }

    /** Takes each flush mark, and each row of a key, that this primary writes. */
    public void written(Key key, Row row) {
        int database = Slots.databaseOf(key.slot());
        NewKeys keys = sinceFlush[database];
        if (row.isFlushMark()) {
            drop(database);
            sinceFlush[database] = new NewKeys(
                    epoch.getAsLong(),
                    new TreeMap<>(Arrays::compareUnsigned),
                    account.reservation(Purpose.LOG_TAIL));
        } else if (keys != null && !tryApply(keys, key.slot(), key.bytes(), row)) {
            drop(database);
        }
    }

    private static boolean tryApply(NewKeys keys, int slot, byte[] key, Row row) {
        int bytes = ENTRY_BYTES + key.length;
        if (row.isTombstone() && keys.slotsByKey.remove(key) != null) {
            keys.memory.release(bytes);
        }
        boolean isNew = row.holdsKey() && keys.slotsByKey.put(key, slot) == null;
        return !isNew || keys.memory.bytes() < BYTES_MAX && keys.memory.tryAdd(bytes);
    }

    private void drop(int database) {
        NewKeys keys = sinceFlush[database];
        if (keys != null) {
            keys.memory.releaseAll();
            sinceFlush[database] = null;
        }
    }

    public void tick() {
        for (int database = 0; database < sinceFlush.length; database++) {
            if (sinceFlush[database] != null && totals.ofDatabase(database).flushedKeys() == 0) {
                drop(database);
            }
        }
    }

    /** Like {@link Rows#listed}, but may leave out flushed keys and those of other primaries. */
    public KeyCursor open(int database, byte @Nullable [] from, boolean backwards) {
        NewKeys keys = completeSinceFlush(database);
        if (keys == null) {
            return rows.listed(database, from, backwards);
        }
        NavigableMap<byte[], Integer> ordered =
                backwards ? keys.slotsByKey.descendingMap() : keys.slotsByKey;
        return new Cursor((from == null ? ordered : ordered.tailMap(from, !backwards))
                .entrySet()
                .iterator());
    }

    /** Returns a random one of the keys that {@link #open} lists; null if there is none. */
    public byte @Nullable [] randomKey(int database, RandomGenerator random) {
        return completeSinceFlush(database) == null
                ? rows.randomListedKey(database, random)
                : KeyBisection.randomKey(
                        (from, backwards) -> open(database, from, backwards), random);
    }

    private @Nullable NewKeys completeSinceFlush(int database) {
        NewKeys keys = sinceFlush[database];
        boolean isComplete = keys != null
                && keys.epoch == epoch.getAsLong()
                && keys.slotsByKey.size() == totals.ofDatabase(database).keys();
        return isComplete ? keys : null;
    }

    private static final class Cursor implements KeyCursor {
        private final Iterator<Map.Entry<byte[], Integer>> entries;
        private Map.@Nullable Entry<byte[], Integer> current;

        Cursor(Iterator<Map.Entry<byte[], Integer>> entries) {
            this.entries = entries;
        }

        @Override
        public boolean next() {
            current = entries.hasNext() ? entries.next() : null;
            return current != null;
        }

        @Override
        public int slot() {
            return Objects.requireNonNull(current).getValue();
        }

        @Override
        public byte[] key() {
            return Objects.requireNonNull(current).getKey();
        }

        @Override
        public void close() {
            current = null;
        }
    }
}
