package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.WriteSize;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The buffers of an evaluation in all slots but its first. */
final class OtherBuffers {
    private final List<SlotBuffer> all;
    private final Map<Integer, SlotBuffer> bySlot;

    /** The buffers that have been used since the last call of {@link #size}. A script may use hundreds in all. */
    private final List<SlotBuffer> touched;

    private WriteSize size = WriteSize.NONE;

    OtherBuffers(int expected) {
        all = new ArrayList<>(expected);
        bySlot = new LinkedHashMap<>(2 * expected);
        touched = new ArrayList<>(expected);
    }

    List<SlotBuffer> all() {
        return all;
    }

    @Nullable
    SlotBuffer of(int slot) {
        return bySlot.get(slot);
    }

    void add(SlotBuffer buffer) {
        bySlot.put(buffer.role.slotNumber(), buffer);
        all.add(buffer);
    }

    /** Announces that a buffer may change. */
    void touch(SlotBuffer buffer) {
        if (!buffer.isTouched) {
            buffer.isTouched = true;
            touched.add(buffer);
        }
    }

    WriteSize size() {
        for (SlotBuffer buffer : touched) {
            WriteSize current = buffer.rows.size();
            size = size.replace(buffer.counted, current);
            buffer.counted = current;
            buffer.isTouched = false;
        }
        touched.clear();
        return size;
    }
}
