package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import java.util.List;

/** Writes a Redis command as clients send it: a RESP array of bulk strings. */
public final class RespArray {
    private static final int CRLF = '\r' << 8 | '\n';

    private RespArray() {}

    /** Returns the number of bytes that {@link #write} writes. */
    public static long length(List<byte[]> words) {
        long length = headerLength(words.size());
        for (int i = 0; i < words.size(); i++) {
            length += headerLength(words.get(i).length) + words.get(i).length + 2;
        }
        return length;
    }

    private static int headerLength(int number) {
        int length = 4;
        for (int rest = number / 10; rest > 0; rest /= 10) {
            length++;
        }
        return length;
    }

    public static byte[] encode(List<byte[]> words) {
        ByteBuf bytes = Unpooled.buffer((int) length(words));
        write(words, bytes);
        return bytes.array();
    }

    public static void write(List<byte[]> words, ByteBuf out) {
        header('*', words.size(), out);
        for (int i = 0; i < words.size(); i++) {
            header('$', words.get(i).length, out);
            out.writeBytes(words.get(i)).writeShort(CRLF);
        }
    }

    private static void header(char type, int number, ByteBuf out) {
        out.writeByte(type);
        WordWriter.number(out, number);
        out.writeShort(CRLF);
    }
}
