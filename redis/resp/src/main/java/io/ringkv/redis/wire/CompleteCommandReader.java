package io.ringkv.redis.wire;

import io.netty.buffer.ByteBuf;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/**
 * The fast path of {@link CommandReader}: parses a short, well-formed command that has arrived completely, as nearly all
 * do, in one pass. Everything else, including every error, is left to the general parser.
 */
final class CompleteCommandReader {
    private static final int ARGUMENTS_MAX = 32;
    private static final int DIGITS_MAX = 5;
    private static final int CRLF = '\r' << 8 | '\n';
    private static final int NO_MATCH = -1;

    private final int argumentBytesMax;
    private int at;

    CompleteCommandReader(int argumentBytesMax) {
        this.argumentBytesMax = argumentBytesMax;
    }

    /** Returns the arguments, or null without consuming anything if the fast path does not apply. */
    @Nullable
    List<byte[]> read(ByteBuf in) {
        at = in.readerIndex();
        int end = in.writerIndex();
        int count = header(in, '*', end);
        if (count < 1 || count > ARGUMENTS_MAX) {
            return null;
        }
        byte[][] arguments = new byte[count][];
        for (int i = 0; i < count; i++) {
            int length = header(in, '$', end);
            if (length == NO_MATCH || length > argumentBytesMax || length + 2 > end - at) {
                return null;
            }
            arguments[i] = new byte[length];
            in.getBytes(at, arguments[i], 0, length);
            at += length + 2;
        }
        in.readerIndex(at);
        return Arrays.asList(arguments);
    }

    /** Reads a type byte and a length. They fit into a long, which costs no more to read than a single byte. */
    private int header(ByteBuf in, char type, int end) {
        if (end - at < Long.BYTES) {
            return NO_MATCH;
        }
        long bytes = in.getLong(at);
        if (bytes >>> 56 != type) {
            return NO_MATCH;
        }
        int number = 0;
        for (int digits = 1; digits <= DIGITS_MAX; digits++) {
            bytes <<= Byte.SIZE;
            int digit = (int) (bytes >>> 56) - '0';
            if (digit < 0 || digit > 9 || digits > 1 && number == 0) {
                return NO_MATCH;
            }
            number = 10 * number + digit;
            if ((bytes >>> 40 & 0xffff) == CRLF) {
                at += digits + 3;
                return number;
            }
        }
        return NO_MATCH;
    }
}
