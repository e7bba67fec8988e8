package io.ringkv.node.core.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.AgreedClock;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.Row;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** Chooses a random key that has not expired: a slot that has keys, and one of its first keys. */
final class KeySamples {
    private static final int KEYS_MAX = 100;
    private static final int LETTERS = 4;

    /** After this many rows of deleted and expired keys, there is no sample. */
    private static final int ROWS_MAX = 2_000;

    private final Rows rows;
    private final AgreedClock clock;
    private final RandomGenerator random;
    private int rowsLeft;

    KeySamples(Rows rows, AgreedClock clock, RandomGenerator random) {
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
        int begin = roles.isEmpty() ? 0 : random.nextInt(roles.size());
        rowsLeft = ROWS_MAX;
        byte[] chosen = null;
        for (int i = 0; i < roles.size() && chosen == null && rowsLeft > 0; i++) {
            Slot slot = roles.get((begin + i) % roles.size()).slot();
            if (slot.counts().keys() > 0) {
                chosen = Slots.databaseOf(slot.number()) > 0
                        ? ofDatabase(slot.number(), nowMs)
                        : ofSlot(slot.number(), nowMs);
            }
        }
        return chosen;
    }

    private byte @Nullable [] ofSlot(int slot, long nowMs) {
        byte[] chosen = null;
        int seen = 0;
        try (RowCursor all = rows.scan(RowSpace.DATA, slot, null)) {
            while (seen < KEYS_MAX && rowsLeft > 0 && all.next()) {
                if (isLive(Row.of(all.row()), nowMs) && random.nextInt(++seen) == 0) {
                    chosen = all.key();
                }
            }
        }
        return chosen;
    }

    /** Seeks to a random point between the first and the last key, and chooses one of the following keys. */
    private byte @Nullable [] ofDatabase(int slot, long nowMs) {
        byte[] first = end(slot, false);
        byte[] last = end(slot, true);
        if (first == null || last == null) {
            return null;
        }
        byte[] chosen = after(slot, between(first, last), nowMs);
        return chosen == null ? after(slot, first, nowMs) : chosen;
    }

    private byte @Nullable [] end(int slot, boolean last) {
        try (KeyCursor keys = rows.listed(Slots.databaseOf(slot), null, last)) {
            return keys.next() ? keys.key() : null;
        }
    }

    private byte @Nullable [] after(int slot, byte[] from, long nowMs) {
        List<byte[]> next = new ArrayList<>();
        try (KeyCursor keys = rows.listed(Slots.databaseOf(slot), from, false)) {
            while (next.size() < rowsLeft && keys.next()) {
                next.add(keys.key());
            }
        }
        int begin = next.isEmpty() ? 0 : random.nextInt(Math.min(KEYS_MAX, next.size()));
        for (int i = 0; i < next.size(); i++) {
            byte[] key = next.get((begin + i) % next.size());
            if (isLive(rows.peek(slot, new Key(slot, key)), nowMs)) {
                return key;
            }
        }
        return null;
    }

    private boolean isLive(@Nullable Row row, long nowMs) {
        boolean isLive = row != null && row.isPut() && !row.hasExpiredAt(nowMs);
        rowsLeft -= isLive ? 0 : 1;
        return isLive;
    }

    /** Returns the common prefix of the two keys, followed by random bytes from the range that their suffixes use. */
    private byte[] between(byte[] first, byte[] last) {
        int same = Arrays.mismatch(first, last);
        if (same < 0) {
            return first;
        }
        int lowest = 0xff;
        int highest = 0;
        for (byte[] key : List.of(first, last)) {
            for (int i = same; i < key.length; i++) {
                lowest = Math.min(lowest, key[i] & 0xff);
                highest = Math.max(highest, key[i] & 0xff);
            }
        }
        byte[] text = Arrays.copyOf(last, same + LETTERS);
        for (int i = same; i < text.length; i++) {
            text[i] = (byte) (lowest + random.nextInt(highest - lowest + 1));
        }
        return text;
    }
}
