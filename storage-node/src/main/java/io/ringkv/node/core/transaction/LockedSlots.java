package io.ringkv.node.core.transaction;

import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.PageKeys;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** The slots of one batch, and the memory that their rows take. */
final class LockedSlots {
    /** A transaction may name this many keys in one slot too. */
    static final int KEYS_MAX = 2 * Limits.OPERATION_KEYS_MAX;

    private static final int ROW_OVERHEAD_BYTES = 200;

    /** Most batches need less. Each further pass may fetch three times what the earlier ones have. */
    static final long FIRST_FETCH_BYTES = 1 << 20;

    private final Map<Integer, LockedSlot> slots = new LinkedHashMap<>();
    private final long bytesMax;
    private long bytes;
    private int keys;

    LockedSlots(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    LockedSlot get(int number) {
        return slots.computeIfAbsent(number, LockedSlot::new);
    }

    Collection<LockedSlot> all() {
        return slots.values();
    }

    void want(LockedSlot slot, Key key) {
        // Guesses may name any number of keys. The next pass finds those that are left out.
        boolean isPage = PageKeys.isReserved(key.bytes());
        if (!slot.has(key) && (isPage || keys <= KEYS_MAX) && slot.wanted.add(key) && !isPage) {
            keys++;
        }
    }

    void addFetched(LockedSlot slot, Key key, byte[] row) {
        slot.addFetched(key, row);
        bytes += row.length + (PageKeys.isReserved(key.bytes()) ? ROW_OVERHEAD_BYTES : 0);
    }

    /** Whether more rows than were asked for may be fetched. */
    boolean hasSpaceToSpare() {
        return bytes < bytesMax / 2;
    }

    long bytesMax() {
        return bytesMax;
    }

    long bytes() {
        return bytes;
    }

    /** Returns the limit for the rows of the next pass. */
    long nextFetchBytes() {
        return Math.max(0, Math.min(bytesMax - bytes, Math.max(FIRST_FETCH_BYTES, 3 * bytes)));
    }

    boolean exceedsLimits() {
        return bytes > bytesMax || keys > KEYS_MAX;
    }

    Reply tooLarge() {
        return Reply.error(
                ErrorCode.TOO_LARGE,
                "a cross-slot transaction reads up to " + KEYS_MAX
                        + " keys, and reads or writes up to " + (bytesMax >> 20)
                        + " MiB; nothing was written. Split it, or give its keys a common {tag}");
    }
}
