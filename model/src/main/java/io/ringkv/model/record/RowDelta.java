package io.ringkv.model.record;

import io.ringkv.protocol.record.Bytes;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The difference between two versions of a row. It has no checksum, because the row that it produces has one.
 *
 * <pre>
 *   length of the new row 2 | steps: offset of old bytes 2, their length 2, length of new bytes 2, new bytes
 * </pre>
 */
public final class RowDelta {
    /** The length of the longest row that can have a delta. */
    public static final int ROW_BYTES_MAX = 0xffff;

    private static final int STEP_BYTES = 3 * Short.BYTES;
    private static final int NO_MATCH = -1;
    private static final int DELTA_BYTES_EXPECTED = 80;

    private RowDelta() {}

    public static byte @Nullable [] between(byte[] before, byte[] after) {
        return between(before, before.length, after);
    }

    /**
     * Returns null if the delta would be longer than half of the new row. Unchanged bytes are found only at the same
     * distance from the start or from the end, which covers any changes in place plus one insertion or removal.
     */
    public static byte @Nullable [] between(byte[] before, int beforeLength, byte[] after) {
        if (Math.max(beforeLength, after.length) > ROW_BYTES_MAX) {
            return null;
        }
        byte[] delta = new byte[DELTA_BYTES_EXPECTED];
        int end = Short.BYTES;
        int at = 0;
        int match = 0;
        do {
            int from = match;
            int copied = commonLength(before, beforeLength, from, after, at);
            int literal = at + copied;
            int limit = Math.min(after.length, literal + after.length / 2 - end - STEP_BYTES);
            match = NO_MATCH;
            for (at = literal; at < limit; at++) {
                match = matchOf(before, beforeLength, after, at);
                if (match != NO_MATCH) {
                    break;
                }
            }
            if (limit < literal || match == NO_MATCH && at < after.length) {
                return null;
            }
            if (end + STEP_BYTES + at - literal > delta.length) {
                delta = Arrays.copyOf(delta, after.length / 2);
            }
            Bytes.putShort(delta, end, from);
            Bytes.putShort(delta, end + 2, copied);
            Bytes.putShort(delta, end + 4, at - literal);
            System.arraycopy(after, literal, delta, end + STEP_BYTES, at - literal);
            end += STEP_BYTES + at - literal;
        } while (at < after.length);
        Bytes.putShort(delta, 0, after.length);
        return Arrays.copyOf(delta, end);
    }

    private static int commonLength(
            byte[] before, int beforeLength, int from, byte[] after, int at) {
        int length = Arrays.mismatch(before, from, beforeLength, after, at, after.length);
        return length < 0 ? after.length - at : length;
    }

    /** Returns the offset of the next eight bytes in the old row. Fewer would not pay for a step. */
    private static int matchOf(byte[] before, int beforeLength, byte[] after, int at) {
        if (at + Long.BYTES > after.length) {
            return NO_MATCH;
        }
        long next = Bytes.getLong(after, at);
        int shifted = at + beforeLength - after.length;
        if (shifted >= 0 && Bytes.getLong(before, shifted) == next) {
            return shifted;
        }
        return at + Long.BYTES <= beforeLength && Bytes.getLong(before, at) == next ? at : NO_MATCH;
    }

    /** Returns the new row; null if the delta is malformed, or refers to bytes that the old row does not have. */
    public static byte @Nullable [] apply(byte[] before, byte[] delta) {
        return apply(ByteBuffer.wrap(before), delta);
    }

    /** Like {@link #apply(byte[], byte[])}, for a row between the position and the limit of a heap buffer. */
    public static byte @Nullable [] apply(ByteBuffer before, byte[] delta) {
        if (delta.length < Short.BYTES) {
            return null;
        }
        byte[] after = new byte[Bytes.getShort(delta, 0)];
        int end = 0;
        int at = Short.BYTES;
        while (at + STEP_BYTES <= delta.length) {
            int from = Bytes.getShort(delta, at);
            int copied = Bytes.getShort(delta, at + 2);
            int added = Bytes.getShort(delta, at + 4);
            at += STEP_BYTES;
            if (from + copied > before.remaining()
                    || at + added > delta.length
                    || end + copied + added > after.length) {
                return null;
            }
            System.arraycopy(
                    before.array(),
                    before.arrayOffset() + before.position() + from,
                    after,
                    end,
                    copied);
            System.arraycopy(delta, at, after, end + copied, added);
            end += copied + added;
            at += added;
        }
        return end == after.length && at == delta.length ? after : null;
    }
}
