package io.ringkv.redis.collection;

import io.ringkv.protocol.record.Bytes;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * A value, or a member with its name, within stored JSON text. It is split without being parsed, which relies on the stored
 * form: valid, without spaces, and with one spelling of each name.
 */
public record JsonText(byte[] bytes, int from, int to) {
    private static final long ONES = 0x0101010101010101L;

    public JsonText(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    public static JsonText member(JsonText name, JsonText value) {
        return new JsonText(ByteBuffer.allocate(name.length() + 1 + value.length())
                .put(name.buffer())
                .put((byte) ':')
                .put(value.buffer())
                .array());
    }

    public int length() {
        return to - from;
    }

    public byte first() {
        return bytes[from];
    }

    /** Whether the value stands for a {@link JsonValue.Container}. It is then its id between two opening brackets or braces. */
    public boolean isReference() {
        return opens(bytes[to - 1]);
    }

    boolean isContainer() {
        return opens(first());
    }

    private static boolean opens(byte character) {
        return character == '[' || character == '{';
    }

    ByteBuffer buffer() {
        return ByteBuffer.wrap(bytes, from, length());
    }

    public byte[] copy() {
        return Arrays.copyOfRange(bytes, from, to);
    }

    /** Returns the name of a member, with its quotes. */
    public JsonText name() {
        return new JsonText(bytes, from, endOfString(from));
    }

    /** Returns the value of a member. */
    public JsonText value() {
        return new JsonText(bytes, endOfString(from) + 1, to);
    }

    /** Passes on the elements of an array, or the members of an object. */
    public void forEachChild(Consumer<JsonText> action) {
        forEachChild(JsonOutline.NONE, action);
    }

    void forEachChild(JsonOutline outline, Consumer<JsonText> action) {
        for (int at = from + 1; at < to - 1; ) {
            int end = endOfChild(at, outline);
            action.accept(new JsonText(bytes, at, end));
            at = end + 1;
        }
    }

    private int endOfChild(int start, JsonOutline outline) {
        int depth = 0;
        int at = start;
        for (; at < to - 1 && (depth > 0 || bytes[at] != ','); at++) {
            switch (bytes[at]) {
                case '"' -> at = endOfString(at) - 1;
                case '{', '[' -> {
                    int end = depth == 0 ? outline.endOf(at) : -1;
                    at = Math.max(at, end);
                    depth += end < 0 ? 1 : 0;
                }
                case '}', ']' -> depth--;
                default -> {}
            }
        }
        return at;
    }

    int endOfString(int quote) {
        int at = endOfPlainText(bytes, quote + 1);
        while (bytes[at] != '"') {
            at = endOfPlainText(bytes, at + 2);
        }
        return at + 1;
    }

    /** Returns the position of the next quote, backslash or control character; the array's length if there is none. */
    public static int endOfPlainText(byte[] text, int from) {
        int at = from;
        for (; at <= text.length - Long.BYTES; at += Long.BYTES) {
            long word = Long.reverseBytes(Bytes.getLong(text, at));
            long found = bytesBelow(word ^ '"' * ONES, 1)
                    | bytesBelow(word ^ '\\' * ONES, 1)
                    | bytesBelow(word, ' ');
            if (found != 0) {
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        while (at < text.length
                && text[at] != '"'
                && text[at] != '\\'
                && (text[at] & 0xff) >= ' ') {
            at++;
        }
        return at;
    }

    /** Sets the top bit of the lowest byte that is below the limit. Those of higher bytes may be set too. */
    private static long bytesBelow(long word, int limit) {
        return (word - limit * ONES) & ~word & ONES << 7;
    }
}
