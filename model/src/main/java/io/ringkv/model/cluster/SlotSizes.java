package io.ringkv.model.cluster;

import io.ringkv.protocol.view.SlotSet;

import java.nio.charset.StandardCharsets;
import java.util.function.IntPredicate;

/**
 * The approximate size in bytes of individual slots: the payload of {@code SLOT_SIZES}. It has one line for each slot,
 * such as {@code 4489 120000}, and none for an empty slot.
 */
public final class SlotSizes {
    public static final SlotSizes NONE = new SlotSizes(new int[0], new long[0]);

    private final int[] slots;
    private final long[] bytes;

    private SlotSizes(int[] slots, long[] bytes) {
        this.slots = slots;
        this.bytes = bytes;
    }

    /** Copies the size of each slot that passes the filter into an array indexed by slot. */
    public void copyTo(long[] bySlot, IntPredicate filter) {
        for (int i = 0; i < slots.length; i++) {
            if (filter.test(slots[i])) {
                bySlot[slots[i]] = bytes[i];
            }
        }
    }

    public static byte[] encode(long[] bySlot) {
        StringBuilder text = new StringBuilder();
        for (int slot = 0; slot < bySlot.length; slot++) {
            if (bySlot[slot] > 0) {
                text.append(slot).append(' ').append(bySlot[slot]).append('\n');
            }
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Throws IllegalArgumentException if the block is malformed. */
    public static SlotSizes decode(byte[] block) {
        String[] lines = new String(block, StandardCharsets.US_ASCII).split("\n", -1);
        int count = lines.length - 1;
        if (count > SlotSet.SLOTS || !lines[count].isEmpty()) {
            throw new IllegalArgumentException("expected one complete line for each slot");
        }
        int[] slots = new int[count];
        long[] bytes = new long[count];
        for (int i = 0; i < count; i++) {
            int space = lines[i].indexOf(' ');
            slots[i] = space < 0 ? -1 : Integer.parseInt(lines[i].substring(0, space));
            if (slots[i] < 0 || slots[i] >= SlotSet.SLOTS) {
                throw new IllegalArgumentException("not a slot and its size: " + lines[i]);
            }
            bytes[i] = Long.parseLong(lines[i].substring(space + 1));
        }
        return new SlotSizes(slots, bytes);
    }
}
