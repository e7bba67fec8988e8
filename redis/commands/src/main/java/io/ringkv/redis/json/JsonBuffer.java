package io.ringkv.redis.json;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.wire.RespWriter;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growing text, whose memory counts as its command's. */
final class JsonBuffer {
    private static final int BYTES_MIN = 64;

    private final Cost cost;
    private byte[] text = {};
    private int length;

    JsonBuffer(Cost cost) {
        this.cost = cost;
    }

    int length() {
        return length;
    }

    void append(char ascii) {
        reserve(1);
        text[length++] = (byte) ascii;
    }

    void append(String string) {
        if (!string.isEmpty()) {
            append(new JsonText(string.getBytes(StandardCharsets.UTF_8)));
        }
    }

    void append(JsonText piece) {
        reserve(piece.length());
        System.arraycopy(piece.bytes(), piece.from(), text, length, piece.length());
        length += piece.length();
    }

    /** Removes and returns the text from this position on. */
    JsonText takeFrom(int start) {
        cost.addCopied(length - start);
        byte[] taken = Arrays.copyOfRange(text, start, length);
        length = start;
        return new JsonText(taken);
    }

    /** Makes space for this many more bytes. */
    void reserve(long bytes) {
        if (bytes > text.length - length) {
            // A long piece is often all of the text, or all but a closing bracket.
            long capacity = Math.max(
                    Math.max(BYTES_MIN, text.length * 3L / 2),
                    length + bytes + Math.min(length, 1));
            if (capacity > Limits.STRING_BYTES_CEILING) {
                throw new RespWriter.ReplyTooLargeException();
            }
            cost.addCopied(2 * (capacity - text.length));
            text = Arrays.copyOf(text, (int) capacity);
        }
    }

    /** The buffer cannot be used afterwards. */
    byte[] toArray() {
        return length == text.length ? text : Arrays.copyOf(text, length);
    }
}
