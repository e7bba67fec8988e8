package io.ringkv.node.core.slot;

import io.ringkv.protocol.record.Bytes;

import java.util.Arrays;

/**
 * The row that persists a slot's state other than its label (synced term, position and watermarks). Most numbers are
 * small, so all but the digest are encoded as varints.
 *
 * @param term the last term in which the slot was in sync; the position belongs to it
 * @param digest the slot's digest without the contribution of its watermarks, which are in the label
 * @param firstExpiryMs 0 if no value expires
 * @param oldestSessionMs when the oldest session with a stored request id started
 * @param sessionsEndMs 1 ms after the newest of these sessions started; 0 if no request id is stored
 */
record SlotState(
        long term,
        long position,
        long digest,
        long bytes,
        long keys,
        long tombstones,
        long unpurged,
        long firstExpiryMs,
        long ids,
        long oldestSessionMs,
        long sessionsEndMs) {
    private static final int NUMBERS = 10;
    private static final int NUMBER_BYTES_MAX = 10;
    static final int BYTES_MAX = Long.BYTES + NUMBERS * NUMBER_BYTES_MAX;

    /** @param room a scratch buffer of {@link #BYTES_MAX} bytes */
    byte[] encode(byte[] room) {
        Bytes.putLong(room, 0, digest);
        int end = Long.BYTES;
        end = put(room, end, term);
        end = put(room, end, position);
        end = put(room, end, bytes);
        end = put(room, end, keys);
        end = put(room, end, tombstones);
        end = put(room, end, unpurged);
        end = put(room, end, firstExpiryMs);
        end = put(room, end, ids);
        end = put(room, end, oldestSessionMs);
        end = put(room, end, sessionsEndMs);
        return Arrays.copyOf(room, end);
    }

    private static int put(byte[] to, int at, long number) {
        int next = at;
        long rest = number;
        while ((rest & ~0x7fL) != 0) {
            to[next++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        to[next++] = (byte) rest;
        return next;
    }

    static SlotState decode(byte[] row) {
        long[] numbers = new long[NUMBERS];
        int at = Long.BYTES;
        for (int i = 0; i < NUMBERS; i++) {
            int shift = 0;
            while (row[at] < 0) {
                numbers[i] |= (row[at++] & 0x7fL) << shift;
                shift += 7;
            }
            numbers[i] |= (long) row[at++] << shift;
        }
        return new SlotState(
                numbers[0],
                numbers[1],
                Bytes.getLong(row, 0),
                numbers[2],
                numbers[3],
                numbers[4],
                numbers[5],
                numbers[6],
                numbers[7],
                numbers[8],
                numbers[9]);
    }
}
