package io.ringkv.script.lua;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A string builder. Its growth is charged to the script's memory and work budgets. */
public final class Bytes {
    private static final int INITIAL_CAPACITY = 32;
    private static final int LENGTH_MAX = Integer.MAX_VALUE - 64;

    private final Machine machine;
    private byte[] bytes = new byte[INITIAL_CAPACITY];
    private int length;

    public Bytes(Machine machine) {
        this.machine = machine;
    }

    public int length() {
        return length;
    }

    public Bytes add(int value) {
        reserve(1);
        bytes[length++] = (byte) value;
        return this;
    }

    public Bytes add(String latin1) {
        return add(latin1.getBytes(StandardCharsets.ISO_8859_1));
    }

    public Bytes add(Text text) {
        return add(text.bytes());
    }

    public Bytes add(byte[] added) {
        return add(added, 0, added.length);
    }

    public Bytes add(byte[] added, int start, int count) {
        reserve(count);
        System.arraycopy(added, start, bytes, length, count);
        length += count;
        return this;
    }

    /** Appends a string {@code count} times, by repeated doubling. */
    public Bytes addRepeated(Text text, int count) {
        long total = (long) text.length() * Math.max(0, count);
        if (total == 0) {
            return this;
        }
        reserve(total);
        int start = length;
        add(text);
        while (length - start < total) {
            add(bytes, start, (int) Math.min(length - start, total - (length - start)));
        }
        return this;
    }

    /** Ensures capacity for the given number of additional bytes. */
    public void reserve(long more) {
        long needed = length + more;
        if (needed <= bytes.length) {
            return;
        }
        long size = Math.max(needed, Math.min(2L * bytes.length, LENGTH_MAX));
        machine.memory().charge(size);
        if (size > LENGTH_MAX) {
            throw machine.error("string length overflow");
        }
        machine.work(size / 16);
        bytes = Arrays.copyOf(bytes, (int) size);
    }

    /** Returns the finished string. If its exact length was reserved in advance, the bytes are not copied. */
    public Text toText() {
        boolean exact = length == bytes.length;
        machine.memory().chargeText(exact ? 0 : length);
        return new Text(exact ? bytes : Arrays.copyOf(bytes, length));
    }
}
