package io.ringkv.cli.bench;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Keys made of a prefix and nine digits, such as {@code kv-bench:3f9c:000000017}. Only the numbers are stored, so that
 * millions of keys fit in the CLI's small heap.
 */
public final class NumberedKeys {
    private static final int DIGITS = 9;

    private final byte[] prefix;
    private final int[] numbers;

    private NumberedKeys(byte[] prefix, int[] numbers) {
        this.prefix = prefix;
        this.numbers = numbers;
    }

    /** Returns the keys numbered 0 to {@code count - 1}. */
    public static NumberedKeys of(String prefix, int count) {
        return new NumberedKeys(
                Workload.ascii(prefix), IntStream.range(0, count).toArray());
    }

    /** Groups the keys by owner. A key without an owner is omitted. */
    public Map<String, NumberedKeys> groupBy(Function<byte[], @Nullable String> owner) {
        Map<String, IntStream.Builder> numbersByOwner = new TreeMap<>();
        for (int i = 0; i < numbers.length; i++) {
            String name = owner.apply(key(i));
            if (name != null) {
                numbersByOwner
                        .computeIfAbsent(name, ignored -> IntStream.builder())
                        .add(numbers[i]);
            }
        }
        Map<String, NumberedKeys> keys = new TreeMap<>();
        numbersByOwner.forEach((name, ownedNumbers) ->
                keys.put(name, new NumberedKeys(prefix, ownedNumbers.build().toArray())));
        return keys;
    }

    public int size() {
        return numbers.length;
    }

    /** Returns the length of each key. */
    public int keyBytes() {
        return prefix.length + DIGITS;
    }

    public byte[] key(int index) {
        byte[] key = new byte[keyBytes()];
        append(index, ByteBuffer.wrap(key));
        return key;
    }

    void append(int index, ByteBuffer out) {
        out.put(prefix);
        int end = out.position() + DIGITS;
        int rest = numbers[index];
        for (int at = end - 1; at >= out.position(); at--) {
            out.put(at, (byte) ('0' + rest % 10));
            rest /= 10;
        }
        out.position(end);
    }
}
