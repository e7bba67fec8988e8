package io.ringkv.redis.wire;

import io.ringkv.protocol.value.WholeNumber;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads replies from an array, one after the other. Its methods throw IllegalArgumentException for malformed input. */
public final class RespCursor {
    private static final byte[] EMPTY = {};

    /** A script can nest tables at will, and parsing recurses. */
    private static final int DEPTH_MAX = 1_000;

    /** The length of the prefix of a verbatim string, such as {@code txt:}. */
    private static final int FORMAT_BYTES = 4;

    private final byte[] bytes;
    private int at;

    public RespCursor(byte[] bytes) {
        this.bytes = bytes;
    }

    public int position() {
        return at;
    }

    /** Reads the header of an array, so that its elements come next. */
    public void enterArray() {
        line();
    }

    /** Copies the next value, which must be a bulk string or nil. */
    public void copyStringTo(RespWriter out) {
        int from = at;
        require(at < bytes.length);
        if (bytes[at++] == '$') {
            int length = length();
            at += length < 0 ? 0 : length + 2;
        } else {
            line();
        }
        require(at <= bytes.length);
        out.raw(bytes, from, at);
    }

    public RespValue read() {
        return read(0);
    }

    private RespValue read(int depth) {
        require(at < bytes.length && depth <= DEPTH_MAX);
        return switch (bytes[at++]) {
            case '+' -> scalar(RespValue.Type.SIMPLE, line());
            case '-' -> scalar(RespValue.Type.ERROR, line());
            case ':' -> scalar(RespValue.Type.INTEGER, line());
            case ',', '(' -> scalar(RespValue.Type.BULK, line());
            case '#' ->
                scalar(RespValue.Type.INTEGER, new byte[] {
                    (byte) (Arrays.equals(line(), new byte[] {'t'}) ? '1' : '0')
                });
            case '_' -> {
                line();
                yield RespValue.NIL;
            }
            case '$' -> bulk(0);
            case '=' -> bulk(FORMAT_BYTES);
            case '*', '~', '>' -> array(length(), depth);
            case '%' -> array(2 * length(), depth);
            default -> throw new IllegalArgumentException("unknown RESP type at byte " + (at - 1));
        };
    }

    private static RespValue scalar(RespValue.Type type, byte[] content) {
        return new RespValue(type, content, List.of());
    }

    private RespValue bulk(int prefix) {
        int length = length();
        if (length < 0) {
            return RespValue.NIL;
        }
        require(prefix <= length && length + 2 <= bytes.length - at);
        byte[] content = Arrays.copyOfRange(bytes, at + prefix, at + length);
        at += length + 2;
        return scalar(RespValue.Type.BULK, content);
    }

    private RespValue array(int size, int depth) {
        if (size < 0) {
            return RespValue.NIL;
        }
        List<RespValue> elements = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            elements.add(read(depth + 1));
        }
        return new RespValue(RespValue.Type.ARRAY, EMPTY, elements);
    }

    private int length() {
        byte[] digits = line();
        require(WholeNumber.isNumber(digits) && WholeNumber.parse(digits) <= bytes.length);
        return (int) Math.max(-1, WholeNumber.parse(digits));
    }

    private byte[] line() {
        int from = at;
        while (at < bytes.length && bytes[at] != '\r') {
            at++;
        }
        require(at + 2 <= bytes.length);
        at += 2;
        return Arrays.copyOfRange(bytes, from, at - 2);
    }

    private void require(boolean wellFormed) {
        if (!wellFormed) {
            throw new IllegalArgumentException("malformed or too deeply nested RESP at byte " + at);
        }
    }
}
