package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

import java.nio.charset.StandardCharsets;

/**
 * Writes words so that {@link Words} reads the same bytes back: unquoted where that is unambiguous, otherwise quoted
 * with escapes. The caller chooses the method, because the same word is parsed differently in different parts of a
 * line.
 */
final class WordWriter {
    private static final byte[] HEX = "0123456789ABCDEF".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] HTTP = "HTTP/".getBytes(StandardCharsets.US_ASCII);
    private static final int LINE_BYTES_EXPECTED = 48;
    private static final int LONG_MESSAGE_BYTES = 1 << 20;

    private static final String ROOM_FOR_LENGTH = " ".repeat(10);

    private WordWriter() {}

    /** Makes space for a long message at once. Netty grows a large buffer in fixed steps, which takes quadratic time. */
    static void reserve(ByteBuf out, long blockBytes, long lines) {
        long bytes = blockBytes + lines * LINE_BYTES_EXPECTED;
        if (bytes > LONG_MESSAGE_BYTES) {
            out.ensureWritable(Math.toIntExact(bytes));
        }
    }

    static void ascii(ByteBuf out, String text) {
        ByteBufUtil.writeAscii(out, text);
    }

    /** Writes a non-negative number without creating a string. */
    static void number(ByteBuf out, long number) {
        if (number >= 10) {
            number(out, number / 10);
        }
        out.writeByte((int) ('0' + number % 10));
    }

    static void lineEnd(ByteBuf out) {
        out.writeShort('\r' << 8 | '\n');
    }

    /** Ends a line with the length of the block, and writes that. The length is filled in afterwards, so spaces follow it. */
    static void lengthAndBlock(ByteBuf out, StreamedValue block) {
        reserve(out, block.size(), 1);
        int lengthAt = out.writerIndex();
        ascii(out, ROOM_FOR_LENGTH);
        lineEnd(out);
        int start = out.writerIndex();
        block.writeTo(out);
        int end = out.writerIndex();
        number(out.writerIndex(lengthAt), (long) end - start);
        lineEnd(out.writerIndex(end));
    }

    static void block(ByteBuf out, byte[] block) {
        out.writeBytes(block);
        lineEnd(out);
    }

    /**
     * True if the bytes can be an unquoted argument anywhere on a line. Such a word is not empty, and has no space and
     * no byte that needs escaping. Nor does it look like a quote, an option, or the version that ends an HTTP request
     * line.
     */
    static boolean isBare(byte[] word) {
        if (word.length == 0 || word[0] == '"' || word[0] == '-' || startsLikeHttp(word)) {
            return false;
        }
        for (byte b : word) {
            if (!isPlain(b) || b == ' ') {
                return false;
            }
        }
        return true;
    }

    /** Whether a byte needs no escape. A space needs none, but a word with a space needs quotes. */
    static boolean isPlain(byte b) {
        return b >= ' ' && b != 0x7F || b < 0 || b == '\t';
    }

    static boolean startsLikeHttp(byte[] word) {
        for (int i = 0; i < HTTP.length; i++) {
            if (i >= word.length || word[i] != HTTP[i]) {
                return false;
            }
        }
        return true;
    }

    static void argument(ByteBuf out, byte[] word) {
        if (isBare(word)) {
            out.writeBytes(word);
        } else {
            quoted(out, word);
        }
    }

    /** Writes the value of an option or a field; unquoted unless it is empty, has a space, or starts with a quote. */
    static void value(ByteBuf out, String text) {
        boolean bare = !text.isEmpty() && text.charAt(0) != '"';
        for (int i = 0; bare && i < text.length(); i++) {
            char c = text.charAt(i);
            bare = c > 0x7F || isPlain((byte) c) && c != ' ';
        }
        if (bare) {
            ByteBufUtil.writeUtf8(out, text);
        } else {
            quoted(out, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    static void quoted(ByteBuf out, byte[] word) {
        out.writeByte('"');
        for (byte b : word) {
            if (b == '"' || b == '\\') {
                out.writeByte('\\').writeByte(b);
            } else if (isPlain(b)) {
                out.writeByte(b);
            } else {
                out.writeByte('\\')
                        .writeByte('x')
                        .writeByte(HEX[b >>> 4 & 15])
                        .writeByte(HEX[b & 15]);
            }
        }
        out.writeByte('"');
    }
}
