package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.hashing.Slots;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Groups the keys of a snapshot by slot. Each key occurs only once, so their order does not matter. */
final class SlotBatches {
    private final Map<Integer, SlotBatch> bySlot = new LinkedHashMap<>();
    private final long bytesMax;
    private final Consumer<SlotBatch> sender;
    private long bytes;

    SlotBatches(long bytesMax, Consumer<SlotBatch> sender) {
        this.bytesMax = bytesMax;
        this.sender = sender;
    }

    void add(SlotBatch.Value value) {
        int slot = Slots.of((int) value.key().database(), value.key().bytes());
        SlotBatch batch = bySlot.computeIfAbsent(slot, any -> new SlotBatch());
        bytes += batch.add(value);
        if (batch.isFull()) {
            send(slot);
        }
        shrinkTo(bytesMax);
    }

    void flush() {
        shrinkTo(0);
    }

    /** The oldest batch has had the most time to grow. */
    private void shrinkTo(long bytesLeft) {
        while (bytes > bytesLeft) {
            send(bySlot.keySet().iterator().next());
        }
    }

    private void send(int slot) {
        SlotBatch batch = Objects.requireNonNull(bySlot.remove(slot));
        bytes -= batch.bytes();
        sender.accept(batch);
    }
}
