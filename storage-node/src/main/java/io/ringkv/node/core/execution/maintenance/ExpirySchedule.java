package io.ringkv.node.core.execution.maintenance;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.Bytes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The keys that expire before the next scan of their slot, by period. A scan would have to read every row to find them. Entries are
 * only hints, and stay when their key is deleted or gets another expiry. That makes them compact, unlike those of the {@link ExpiryQueue}.
 *
 * <p>The schedule has every key of a slot that expires before the slot's <em>horizon</em>. When it is full, it drops its last
 * periods and lowers all horizons.
 */
final class ExpirySchedule {
    /** An entry is {@code key | key length 2 | slot 2}, so that it can be read from its end. */
    private static final int TRAILER_BYTES = 2 * Short.BYTES;

    private static final int CHUNK_BYTES_MIN = 64;
    private static final int CHUNK_BYTES_MAX = 8 << 10;
    private static final int CHUNK_OVERHEAD_BYTES = 96;

    /** Writes that keep replacing an expiry would otherwise fill the budget, however little data there is. */
    private static final int ENTRIES_PER_KEY = 2;

    private static final int BYTES_MIN = 256 << 10;

    private static final class Chunk {
        final byte[] bytes;
        final @Nullable Chunk previous;
        int end;
        int entries;

        Chunk(int length, @Nullable Chunk previous) {
            this.bytes = new byte[length];
            this.previous = previous;
        }

        long memoryBytes() {
            return CHUNK_OVERHEAD_BYTES + (long) bytes.length;
        }
    }

    private final long periodMs;
    private final MemoryAccount account;
    private final Reservation memory;

    /** The newest chunk of each period, by the period's end. */
    private final NavigableMap<Long, Chunk> periods = new TreeMap<>();

    private final long[] horizonsMs = new long[Slots.ALL];

    /** Keeps further scans from adding what would only be dropped again. */
    private long horizonMsMax = Long.MAX_VALUE;

    private long bytesMax = BYTES_MIN;
    private long entriesMax;
    private long entries;

    ExpirySchedule(long periodMs, MemoryAccount account) {
        this.periodMs = periodMs;
        this.account = account;
        this.memory = account.reservation(Purpose.EXPIRIES);
    }

    long horizonMs(int slot) {
        return horizonsMs[slot];
    }

    /** The caller must then add the slot's keys that expire between the old and the new horizon. */
    void raiseHorizon(int slot, long wantedMs) {
        horizonsMs[slot] = Math.max(horizonsMs[slot], Math.min(wantedMs, horizonMsMax));
    }

    /** Call this method if keys of the slot may be missing. */
    void resetHorizon(int slot) {
        horizonsMs[slot] = 0;
    }

    /** Ignores a key that expires at or after its slot's horizon. */
    void add(int slot, byte[] key, long expiryMs) {
        if (expiryMs >= horizonsMs[slot]) {
            return;
        }
        long periodEnd = (expiryMs / periodMs + 1) * periodMs;
        int size = key.length + TRAILER_BYTES;
        Chunk chunk = periods.get(periodEnd);
        if (chunk == null || chunk.end + size > chunk.bytes.length) {
            int length = chunk == null ? CHUNK_BYTES_MIN : chunk.bytes.length * 3 / 2;
            chunk = new Chunk(Math.max(size, Math.min(length, CHUNK_BYTES_MAX)), chunk);
            periods.put(periodEnd, chunk);
            memory.add(chunk.memoryBytes());
        }
        System.arraycopy(key, 0, chunk.bytes, chunk.end, key.length);
        chunk.end += size;
        Bytes.putShort(chunk.bytes, chunk.end - TRAILER_BYTES, key.length);
        Bytes.putShort(chunk.bytes, chunk.end - Short.BYTES, slot);
        chunk.entries++;
        entries++;
        if (isAbove(1)) {
            shrink();
        }
    }

    /** Removes and returns an entry of the first period, unless that ends after this time. */
    @Nullable
    Key poll(long untilMs) {
        Map.Entry<Long, Chunk> first = periods.firstEntry();
        if (first == null || first.getKey() > untilMs) {
            return null;
        }
        Chunk chunk = first.getValue();
        Key key = keyBefore(chunk, chunk.end);
        chunk.end -= key.bytes().length + TRAILER_BYTES;
        chunk.entries--;
        entries--;
        if (chunk.end == 0) {
            memory.release(chunk.memoryBytes());
            periods.compute(first.getKey(), (any, emptied) -> chunk.previous);
        }
        return key;
    }

    /** Returns some of the keys that {@link #poll} would return next. */
    List<Key> peek(long untilMs, int countMax) {
        List<Key> keys = new ArrayList<>();
        Map.Entry<Long, Chunk> first = periods.firstEntry();
        if (first != null && first.getKey() <= untilMs) {
            for (int end = first.getValue().end; end > 0 && keys.size() < countMax; ) {
                Key key = keyBefore(first.getValue(), end);
                keys.add(key);
                end -= key.bytes().length + TRAILER_BYTES;
            }
        }
        return keys;
    }

    private static Key keyBefore(Chunk chunk, int end) {
        int keyEnd = end - TRAILER_BYTES;
        return new Key(
                Bytes.getShort(chunk.bytes, end - Short.BYTES),
                Arrays.copyOfRange(
                        chunk.bytes, keyEnd - Bytes.getShort(chunk.bytes, keyEnd), keyEnd));
    }

    /** @param keys the number of keys in the slots that this node leads */
    void resize(long keys) {
        bytesMax = account.fairShare(Purpose.EXPIRIES);
        entriesMax = ENTRIES_PER_KEY * keys;
        if (!isAbove(0.5)) {
            horizonMsMax = Long.MAX_VALUE;
        }
        shrink();
    }

    /** Whether the schedule has more than this part of its limit. */
    private boolean isAbove(double part) {
        return memory.bytes() > part * bytesMax
                || memory.bytes() > part * BYTES_MIN && entries > part * entriesMax;
    }

    /** Drops an eighth more than it must, because lowering the horizons visits every slot. */
    void shrink() {
        if (!isAbove(1) && !memory.mustShrink()) {
            return;
        }
        long keptBytes = memory.bytes() / 8 * 7;
        while (memory.bytes() > keptBytes || isAbove(7.0 / 8) || memory.mustShrink()) {
            Map.Entry<Long, Chunk> last = Objects.requireNonNull(periods.pollLastEntry());
            for (Chunk chunk = last.getValue(); chunk != null; chunk = chunk.previous) {
                entries -= chunk.entries;
                memory.release(chunk.memoryBytes());
            }
            horizonMsMax = Math.min(horizonMsMax, last.getKey() - periodMs);
        }
        for (int slot = 0; slot < Slots.ALL; slot++) {
            horizonsMs[slot] = Math.min(horizonsMs[slot], horizonMsMax);
        }
    }
}
