package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;

/**
 * The bytes of a line as an array with an offset. A heap buffer is read in place. A direct buffer is copied into a
 * scratch array that the connection keeps, because one copy costs less than a bounds check on every access.
 */
final class LineBytes {
    private static final int SCRATCH_BYTES_MIN = 256;

    /** Small, because ten thousand connections keep one scratch array each. */
    private static final int SCRATCH_BYTES_RETAINED = 1 << 10;

    private byte[] scratch = new byte[0];
    private byte[] bytes = scratch;
    private int from;

    void load(ByteBuf in, int length) {
        if (in.hasArray()) {
            bytes = in.array();
            from = in.arrayOffset() + in.readerIndex();
            return;
        }
        if (scratch.length < length) {
            scratch = new byte[Math.max(SCRATCH_BYTES_MIN, Integer.highestOneBit(length) << 1)];
        }
        in.getBytes(in.readerIndex(), scratch, 0, length);
        bytes = scratch;
        from = 0;
    }

    byte[] bytes() {
        return bytes;
    }

    int from() {
        return from;
    }

    /** Drops the reference to a buffer's array, which may be reused as soon as the line is consumed. */
    void release() {
        if (scratch.length > SCRATCH_BYTES_RETAINED) {
            scratch = new byte[0];
        }
        bytes = scratch;
    }
}
