package io.ringkv.protocol.resp;

import io.netty.buffer.ByteBuf;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/**
 * Reads a short command that has arrived whole and in the usual form, as nearly all do. It takes one pass, and no state lasts
 * beyond it. Everything else, and so every error, is left to {@link CommandReader}.
 */
final class WholeCommand {
    private static final int ARGUMENTS_MAX = 32;
    private static final int DIGITS_MAX = 5;
    private static final int CRLF = '\r' << 8 | '\n';
    private static final int UNUSUAL = -1;

    private final int argumentBytesMax;
    private int at;

    WholeCommand(int argumentBytesMax) {
        this.argumentBytesMax = argumentBytesMax;
    }

    /** Returns the arguments; null if this is no such command, and then nothing is consumed. */
    @Nullable
    List<byte[]> read(ByteBuf in) {
        at = in.readerIndex();
        int end = in.writerIndex();
        int count = announced(in, '*', end);
        if (count < 1 || count > ARGUMENTS_MAX) {
            return null;
        }
        byte[][] arguments = new byte[count][];
        for (int i = 0; i < count; i++) {
            int length = announced(in, '$', end);
            if (length == UNUSUAL || length > argumentBytesMax || length + 2 > end - at) {
                return null;
            }
            arguments[i] = new byte[length];
            in.getBytes(at, arguments[i], 0, length);
            at += length + 2;
        }
        in.readerIndex(at);
        return Arrays.asList(arguments);
    }

    /** Reads a line of a mark and a number. Eight bytes hold all of it, and one read of a buffer costs as much as one byte. */
    private int announced(ByteBuf in, char mark, int end) {
        if (end - at < Long.BYTES) {
            return UNUSUAL;
        }
        long bytes = in.getLong(at);
        if (bytes >>> 56 != mark) {
            return UNUSUAL;
        }
        int number = 0;
        for (int digits = 1; digits <= DIGITS_MAX; digits++) {
            bytes <<= Byte.SIZE;
            int digit = (int) (bytes >>> 56) - '0';
            if (digit < 0 || digit > 9 || digits > 1 && number == 0) {
                return UNUSUAL;
            }
            number = 10 * number + digit;
            if ((bytes >>> 40 & 0xffff) == CRLF) {
                at += digits + 3;
                return number;
            }
        }
        return UNUSUAL;
    }
}
