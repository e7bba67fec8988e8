package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.SlotLogPosition;
import io.ringkv.node.core.execution.buffer.WriteSize;
import io.ringkv.node.core.replication.primary.PrimaryRole;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The buffers of an evaluation in all slots but its first. A run needs one for nearly every key. */
final class OtherBuffers {
    private static final int BUCKETS_MIN = 64;

    private final List<SlotBuffer> all = new ArrayList<>();

    /** The buffers that have been used since the last call of {@link #size}. A script may use hundreds in all. */
    private final List<SlotBuffer> touched = new ArrayList<>();
    /** By the low bits of the slot, each with a chain of further buffers. A map would allocate an entry and an Integer for each. */
    private @Nullable SlotBuffer[] buckets = {null};

    private WriteSize size = WriteSize.NONE;

    List<SlotBuffer> all() {
        return all;
    }

    @Nullable
    SlotBuffer of(int slot) {
        SlotBuffer buffer = buckets[slot & buckets.length - 1];
        while (buffer != null && buffer.slot != slot) {
            buffer = buffer.nextInBucket;
        }
        return buffer;
    }

    /** @param first the buffer of the evaluation's first slot */
    SlotBuffer open(PrimaryRole role, OperationRows first) {
        SlotBuffer buffer = new SlotBuffer(role, first.at(SlotLogPosition.of(role)));
        if (2 * all.size() + 1 >= buckets.length) {
            buckets = new SlotBuffer[Math.max(BUCKETS_MIN, 4 * buckets.length)];
            all.forEach(this::addToBucket);
        }
        all.add(buffer);
        addToBucket(buffer);
        return buffer;
    }

    private void addToBucket(SlotBuffer buffer) {
        int bucket = buffer.slot & buckets.length - 1;
        buffer.nextInBucket = buckets[bucket];
        buckets[bucket] = buffer;
    }

    /** Announces that a buffer may change. */
    void touch(SlotBuffer buffer) {
        if (!buffer.isTouched) {
            buffer.isTouched = true;
            touched.add(buffer);
        }
    }

    WriteSize size() {
        for (int i = 0; i < touched.size(); i++) {
            SlotBuffer buffer = touched.get(i);
            WriteSize current = buffer.rows.size();
            size = size.replace(buffer.counted, current);
            buffer.counted = current;
            buffer.isTouched = false;
        }
        touched.clear();
        return size;
    }

    void clear() {
        if (!all.isEmpty()) {
            Arrays.fill(buckets, null);
        }
        all.clear();
        touched.clear();
        size = WriteSize.NONE;
    }
}
