package io.ringkv.node.core.service.follow;

import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.tree.Varints;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes one version per slot, in ascending slot order. Neighbouring slots have similar versions, so the numbers are
 * delta-encoded. The layout is columnar (all slots, then all terms, then all sequences), because that compresses
 * better.
 */
final class SlotVersions {
    /** Receives the decoded entries. */
    @FunctionalInterface
    interface Receiver {
        void version(int slot, Version version);
    }

    private static final int COLUMNS = 3;
    private static final int VARINT_BITS = 7;
    private static final int VARINT_MORE = 1 << VARINT_BITS;

    private long[] numbers = new long[COLUMNS * 16];
    private int count;

    /** Slots must be added in ascending order. */
    void add(int slot, Version version) {
        if (numbers.length < COLUMNS * (count + 1)) {
            numbers = Arrays.copyOf(numbers, 2 * numbers.length);
        }
        numbers[COLUMNS * count] = slot;
        numbers[COLUMNS * count + 1] = version.term();
        numbers[COLUMNS * count + 2] = version.sequence();
        count++;
    }

    byte[] encode() {
        byte[] to = new byte[(1 + COLUMNS * count) * (Long.SIZE / VARINT_BITS + 1)];
        int at = Varints.put(to, 0, count);
        for (int column = 0; column < COLUMNS; column++) {
            long before = 0;
            for (int i = 0; i < count; i++) {
                long number = numbers[COLUMNS * i + column];
                long difference = number - before;
                at = Varints.put(to, at, difference << 1 ^ difference >> Long.SIZE - 1);
                before = number;
            }
        }
        return Arrays.copyOf(to, at);
    }

    /** Throws an IllegalArgumentException if the block is malformed. */
    static void decode(byte[] block, Receiver receiver) {
        ByteBuffer from = ByteBuffer.wrap(block);
        try {
            long count = getVarint(from);
            if (count < 0 || count > SlotSet.SLOTS) {
                throw new IllegalArgumentException("there are not " + count + " slots");
            }
            long[] numbers = new long[COLUMNS * (int) count];
            for (int column = 0; column < COLUMNS; column++) {
                long before = 0;
                for (int i = 0; i < count; i++) {
                    long difference = getVarint(from);
                    before += difference >>> 1 ^ -(difference & 1);
                    numbers[COLUMNS * i + column] = before;
                }
            }
            for (int at = 0; at < numbers.length; at += COLUMNS) {
                long slot = numbers[at];
                if (slot < 0
                        || slot >= SlotSet.SLOTS
                        || numbers[at + 1] < 0
                        || numbers[at + 2] < 0) {
                    throw new IllegalArgumentException("a slot or its version is out of range");
                }
                receiver.version((int) slot, new Version(numbers[at + 1], numbers[at + 2]));
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the list of versions is truncated", e);
        }
    }

    /** Unlike {@link Varints#get}, it checks its input, which may come from a client. */
    private static long getVarint(ByteBuffer from) {
        long number = 0;
        for (int shift = 0; shift < Long.SIZE; shift += VARINT_BITS) {
            byte next = from.get();
            number |= (long) (next & VARINT_MORE - 1) << shift;
            if (next >= 0) {
                return number;
            }
        }
        throw new IllegalArgumentException("a number is too long");
    }
}
