package io.ringkv.cli.command.line;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Limits;

import org.jspecify.annotations.Nullable;

/**
 * Buffers input and splits it into lines. Leading white space is skipped, and so is a leading {@code kv}. If the input
 * starts with a CR line ending and no LF, CR is treated as a line ending throughout.
 */
final class LineBuffer {
    private static final int LINE_BYTES_MAX = Limits.DEFAULT.lineBytesMax();

    private static final byte LF = '\n';
    private static final byte CR = '\r';

    /** The UTF-8 byte order mark. It also appears in the middle of concatenated files. */
    private static final byte[] BOM = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private static final byte[] NO_BREAK_SPACE = {(byte) 0xC2, (byte) 0xA0};

    private final ByteBuf bytes = Unpooled.buffer();
    private boolean lineEndingKnown;
    private boolean crLineEndings;
    /** Whether the rest of an overlong line is being skipped. */
    private boolean skippingLine;

    private long lineCount;

    void add(byte[] input, int count) {
        bytes.discardReadBytes().writeBytes(input, 0, count);
    }

    /** Returns the unread bytes. Callers may consume them between calls to this class. */
    ByteBuf unread() {
        return bytes;
    }

    /** Returns the next line with its line ending, without consuming it; null if the line is incomplete. */
    byte @Nullable [] line() {
        if (skippingLine) {
            skipLine();
        }
        skipWhiteSpace();
        int length = lineLength();
        if (length < 0) {
            return null;
        }
        byte[] line = ByteBufUtil.getBytes(bytes, bytes.readerIndex(), length + 1);
        int prefixLength = ScriptLine.programPrefixLength(line);
        bytes.skipBytes(prefixLength);
        return prefixLength == 0 ? line : line();
    }

    private int lineLength() {
        int lf = bytes.bytesBefore(LF);
        if (!lineEndingKnown) {
            int cr = bytes.bytesBefore(CR);
            boolean loneCr = cr >= 0 && cr + 1 < bytes.readableBytes() && cr + 1 != lf;
            lineEndingKnown = loneCr || lf >= 0;
            crLineEndings = loneCr && lf < 0;
        }
        int cr = crLineEndings ? bytes.bytesBefore(CR) : -1;
        if (cr < 0 || lf >= 0 && lf < cr) {
            return lf;
        }
        // Convert the CR to LF, the line ending that all consumers of the line understand.
        bytes.setByte(bytes.readerIndex() + cr, LF);
        return cr;
    }

    private void skipWhiteSpace() {
        boolean skipped = true;
        while (skipped && bytes.isReadable()) {
            byte first = bytes.getByte(bytes.readerIndex());
            int width = first == ' ' || first == '\t'
                    ? 1
                    : startsWith(BOM) ? BOM.length : startsWith(NO_BREAK_SPACE) ? 2 : 0;
            bytes.skipBytes(width);
            skipped = width > 0;
        }
    }

    private boolean startsWith(byte[] start) {
        boolean same = bytes.readableBytes() >= start.length;
        for (int i = 0; same && i < start.length; i++) {
            same = bytes.getByte(bytes.readerIndex() + i) == start[i];
        }
        return same;
    }

    /**
     * Whether the next line exceeds the length limit.
     *
     * @param line null if the line is still incomplete
     */
    boolean tooLong(byte @Nullable [] line) {
        return line == null
                ? bytes.readableBytes() > LINE_BYTES_MAX + 1
                : ScriptLine.lengthWithoutLineEnding(line) > LINE_BYTES_MAX;
    }

    /** Skips the next line, including the part that has not arrived yet. */
    void skipLine() {
        int length = lineLength();
        skippingLine = length < 0;
        bytes.skipBytes(skippingLine ? bytes.readableBytes() : length + 1);
    }

    void clear() {
        bytes.clear();
        skippingLine = false;
    }

    /** Adds the line endings between this index and the next unread byte to the line count. */
    void countLinesFrom(int readerIndex) {
        int to = bytes.readerIndex();
        for (int at = bytes.indexOf(readerIndex, to, LF); at >= 0; ) {
            lineCount++;
            at = bytes.indexOf(at + 1, to, LF);
        }
    }

    /** Returns the number of the next line, starting at 1. */
    long lineNumber() {
        return lineCount + 1;
    }
}
