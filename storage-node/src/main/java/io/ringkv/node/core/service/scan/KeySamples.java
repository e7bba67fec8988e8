package io.ringkv.node.core.service.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.KeyLists;
import io.ringkv.node.core.storage.slot.SlotTotals;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.RowCursor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.random.RandomGenerator;

/** Chooses a random key that has not expired. That is cheap, but not uniform. */
final class KeySamples {
    private static final int KEYS_MAX = 100;
    private static final int ATTEMPTS = 4;
    private static final int GUESSES_MAX = 64;

    /** Sampling gives up after this many deleted or expired rows. */
    private static final int ROWS_MAX = 2_000;

    private final Rows rows;
    private final RoleTable roles;
    private final KeyLists lists;
    private final ClusterClock clock;
    private final RandomGenerator random;
    private final @Nullable ExpirySample[] lastExpiries = new ExpirySample[Slots.DATABASES];
    private int rowsLeft;

    KeySamples(LocalSlots storage, KeyLists lists, ClusterClock clock, RandomGenerator random) {
        this.roles = storage.roles();
        this.rows = storage.rows();
        this.lists = lists;
        this.clock = clock;
        this.random = random;
    }

    /** @param totals with some keys that may expire */
    ExpirySample expiries(long now, SlotTotals.Database totals) {
        long nowMs = clock.millis(now);
        int database = Slots.databaseOf(totals.slotsThatMayExpire().nextSetBit(0));
        ExpirySample sample = lastExpiries[database];
        if (sample == null || !sample.isReusable(totals, nowMs)) {
            sample = new ExpirySample(rows, roles, totals, nowMs);
            lastExpiries[database] = sample;
        }
        return sample;
    }

    /**
     * Returns null if it finds no key.
     *
     * @param slots at least one, each with keys
     */
    byte @Nullable [] key(long now, BitSet slots) {
        long nowMs = clock.millis(now);
        int start = randomOf(slots);
        int slot = start;
        rowsLeft = ROWS_MAX;
        byte[] chosen;
        do {
            chosen = Slots.databaseOf(slot) > 0
                    ? sampleDatabase(slot, nowMs)
                    : sampleSlot(slot, nowMs);
            slot = slots.nextSetBit((slot + 1) % slots.length());
        } while (chosen == null && rowsLeft > 0 && slot != start);
        return chosen;
    }

    /** Guessing is fast if many slots have keys, and counting if few do. */
    private int randomOf(BitSet slots) {
        for (int i = 0; i < GUESSES_MAX; i++) {
            int slot = random.nextInt(slots.length());
            if (slots.get(slot)) {
                return slot;
            }
        }
        return slots.stream()
                .skip(random.nextInt(slots.cardinality()))
                .findFirst()
                .orElseThrow();
    }

    /** Reads only the rows that it tries. */
    private byte @Nullable [] sampleSlot(int slot, long nowMs) {
        List<byte[]> keys = new ArrayList<>();
        try (RowCursor cursor = new KeyRows(rows, slot, null)) {
            for (boolean hasMore = true; hasMore && rowsLeft > 0; ) {
                while (hasMore && keys.size() < KEYS_MAX) {
                    hasMore = cursor.next() && keys.add(cursor.key());
                }
                while (!keys.isEmpty()) {
                    byte[] key = keys.remove(random.nextInt(keys.size()));
                    if (isLive(rows.peekWithoutValue(new Key(slot, key)), nowMs)) {
                        return key;
                    }
                }
            }
        }
        return null;
    }

    private byte @Nullable [] sampleDatabase(int slot, long nowMs) {
        byte[] chosen = null;
        for (int i = 0; i < ATTEMPTS && chosen == null; i++) {
            byte[] start = lists.randomKey(Slots.databaseOf(slot), random);
            chosen = firstLive(slot, start, ROWS_MAX / 2 / ATTEMPTS, nowMs);
        }
        return chosen == null ? firstLive(slot, null, rowsLeft, nowMs) : chosen;
    }

    private byte @Nullable [] firstLive(int slot, byte @Nullable [] from, int rowsMax, long nowMs) {
        try (KeyCursor keys = lists.open(Slots.databaseOf(slot), from, false)) {
            for (int i = 0; i < rowsMax && keys.next(); i++) {
                byte[] key = keys.key();
                if (isLive(rows.peekWithoutValue(new Key(slot, key)), nowMs)) {
                    return key;
                }
            }
        }
        return null;
    }

    private boolean isLive(@Nullable Row row, long nowMs) {
        boolean isLive = row != null && row.holdsKey() && !row.hasExpiredAt(nowMs);
        rowsLeft -= isLive ? 0 : 1;
        return isLive;
    }
}
