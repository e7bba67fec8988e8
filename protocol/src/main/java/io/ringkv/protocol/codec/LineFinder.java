package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;

/**
 * Finds the end of the next line in a growing buffer. The finder remembers how far it has scanned, so it reads each
 * byte of a slowly arriving line only once. It fails as soon as the line exceeds the limit.
 */
public final class LineFinder {
    public static final int INCOMPLETE = -1;
    public static final int TOO_LONG = -2;

    private final int bytesMax;
    private int scanned;
    private int lengthWithEnd;

    public LineFinder(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Returns the length of the line at the reader index, without its LF or CR LF, or one of the two constants.
     * Consumes nothing: an incomplete line stays in the buffer.
     */
    public int find(ByteBuf in) {
        int start = in.readerIndex();
        int available = in.readableBytes();
        int end = Math.min(available, bytesMax + 2);
        int found = scanned < end ? in.indexOf(start + scanned, start + end, (byte) '\n') : -1;
        if (found < 0) {
            scanned = Math.max(scanned, end);
            boolean fits = scanned <= bytesMax
                    || scanned == bytesMax + 1 && in.getByte(start + bytesMax) == '\r';
            return fits ? INCOMPLETE : TOO_LONG;
        }
        scanned = 0;
        int length = found - start;
        lengthWithEnd = length + 1;
        if (length > 0 && in.getByte(found - 1) == '\r') {
            length--;
        }
        return length <= bytesMax ? length : TOO_LONG;
    }

    /** Whether the last search stopped in the middle of a line, where the next search resumes. */
    public boolean isWithinLine() {
        return scanned > 0;
    }

    int bytesMax() {
        return bytesMax;
    }

    /** Returns the length of the last line found, including its end. */
    public int lengthWithEnd() {
        return lengthWithEnd;
    }
}
