package io.ringkv.node.core.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.RowCursor;
import io.ringkv.protocol.record.Row;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** Chooses a random key that has not expired: a slot that has keys, and one of its first keys. */
final class KeySamples {
    private static final int KEYS_MAX = 100;
    private static final int RANDOM_BYTES = 4;
    private static final int BYTES_MAX = 1 << 20;

    /** Sampling gives up after this many deleted or expired rows. */
    private static final int ROWS_MAX = 2_000;

    private final Rows rows;
    private final ClusterClock clock;
    private final RandomGenerator random;
    private int rowsLeft;

    KeySamples(Rows rows, ClusterClock clock, RandomGenerator random) {
        this.rows = rows;
        this.clock = clock;
        this.random = random;
    }

    ExpirySample expiries(long now, List<PrimaryRole> roles) {
        long nowMs = clock.millis(now);
        ExpirySample sample = new ExpirySample();
        roles.forEach(role -> sample.add(rows, role.slot(), nowMs));
        return sample;
    }

    /** Returns null if it finds no key. */
    byte @Nullable [] key(long now, List<PrimaryRole> roles) {
        long nowMs = clock.millis(now);
        int start = roles.isEmpty() ? 0 : random.nextInt(roles.size());
        rowsLeft = ROWS_MAX;
        byte[] chosen = null;
        for (int i = 0; i < roles.size() && chosen == null && rowsLeft > 0; i++) {
            Slot slot = roles.get((start + i) % roles.size()).slot();
            if (slot.counts().keys() > 0) {
                chosen = Slots.databaseOf(slot.number()) > 0
                        ? sampleDatabase(slot.number(), nowMs)
                        : sampleSlot(slot.number(), nowMs);
            }
        }
        return chosen;
    }

    private byte @Nullable [] sampleSlot(int slot, long nowMs) {
        byte[] chosen = null;
        int seen = 0;
        try (RowCursor cursor = new KeyRows(rows, slot, null)) {
            while (seen < KEYS_MAX && rowsLeft > 0 && cursor.next()) {
                if (isLive(rows.peek(slot, new Key(slot, cursor.key())), nowMs)
                        && random.nextInt(++seen) == 0) {
                    chosen = cursor.key();
                }
            }
        }
        return chosen;
    }

    /** Seeks to a random point between the first and the last key, and chooses one of the following keys. */
    private byte @Nullable [] sampleDatabase(int slot, long nowMs) {
        byte[] first = boundaryKey(slot, false);
        byte[] last = boundaryKey(slot, true);
        if (first == null || last == null) {
            return null;
        }
        byte[] chosen = sampleFrom(slot, randomKeyBetween(first, last), nowMs);
        return chosen == null ? sampleFrom(slot, first, nowMs) : chosen;
    }

    private byte @Nullable [] boundaryKey(int slot, boolean last) {
        try (KeyCursor keys = rows.listed(Slots.databaseOf(slot), null, last)) {
            return keys.next() ? keys.key() : null;
        }
    }

    private byte @Nullable [] sampleFrom(int slot, byte[] from, long nowMs) {
        List<byte[]> next = new ArrayList<>();
        try (KeyCursor keys = rows.listed(Slots.databaseOf(slot), from, false)) {
            for (long bytes = 0; next.size() < rowsLeft && bytes < BYTES_MAX && keys.next(); ) {
                byte[] key = keys.key();
                next.add(key);
                bytes += key.length;
            }
        }
        int start = next.isEmpty() ? 0 : random.nextInt(Math.min(KEYS_MAX, next.size()));
        for (int i = 0; i < next.size(); i++) {
            byte[] key = next.get((start + i) % next.size());
            if (isLive(rows.peek(slot, new Key(slot, key)), nowMs)) {
                return key;
            }
        }
        return null;
    }

    private boolean isLive(@Nullable Row row, long nowMs) {
        boolean isLive = row != null && row.holdsKey() && !row.hasExpiredAt(nowMs);
        rowsLeft -= isLive ? 0 : 1;
        return isLive;
    }

    /** Returns the common prefix of the two keys, followed by random bytes from the range that their suffixes use. */
    private byte[] randomKeyBetween(byte[] first, byte[] last) {
        int commonPrefix = Arrays.mismatch(first, last);
        if (commonPrefix < 0) {
            return first;
        }
        int lowest = 0xff;
        int highest = 0;
        for (byte[] key : List.of(first, last)) {
            for (int i = commonPrefix; i < key.length; i++) {
                lowest = Math.min(lowest, key[i] & 0xff);
                highest = Math.max(highest, key[i] & 0xff);
            }
        }
        byte[] text = Arrays.copyOf(last, commonPrefix + RANDOM_BYTES);
        for (int i = commonPrefix; i < text.length; i++) {
            text[i] = (byte) (lowest + random.nextInt(highest - lowest + 1));
        }
        return text;
    }
}
