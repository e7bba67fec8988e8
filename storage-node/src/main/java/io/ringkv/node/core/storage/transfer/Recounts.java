package io.ringkv.node.core.storage.transfer;

import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.core.storage.slot.WatermarkCleanup;
import io.ringkv.protocol.record.Version;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Recomputes digest and counts of slots from their rows: of a small slot at once, and of a large one in steps. */
public final class Recounts {
    private record Recount(SlotScan scan, List<Runnable> waiting, Consumer<SlotScan> onResult) {}

    private final Rows rows;
    private final int stepsPerTurn;
    private final Map<Slot, Recount> running = new LinkedHashMap<>();

    Recounts(Rows rows, int stepsPerTurn) {
        this.rows = rows;
        this.stepsPerTurn = stepsPerTurn;
    }

    /** Drops everything below the slot's watermarks, and starts to read the rest. */
    public void start(Slot slot) {
        start(slot, SlotScan::correctSlot);
    }

    /** Like {@link #start}, but reports rows that differ from the digest, and leaves the digest as it is. */
    public void verify(Slot slot, Consumer<SlotScan> onMismatch) {
        start(slot, scan -> {
            if (!scan.matchesExpected()) {
                onMismatch.accept(scan);
            }
        });
    }

    private void start(Slot slot, Consumer<SlotScan> onResult) {
        WatermarkCleanup.dropBelow(rows, slot, Version.NONE);
        Recount earlier = running.get(slot);
        if (earlier != null) {
            earlier.scan.close();
        }
        List<Runnable> waiting = earlier == null ? new ArrayList<>() : earlier.waiting;
        Recount recount = new Recount(new SlotScan(rows, slot), waiting, onResult);
        running.put(slot, recount);
        step(slot, recount);
    }

    public boolean isRunning(Slot slot) {
        return running.containsKey(slot);
    }

    /** Runs the action when the slot's recount has ended; at once if there is none. */
    public void afterwards(Slot slot, Runnable action) {
        Recount recount = running.get(slot);
        if (recount == null) {
            action.run();
        } else {
            recount.waiting.add(action);
        }
    }

    boolean hasPendingWork() {
        return !running.isEmpty();
    }

    void endTurn() {
        if (!running.isEmpty()) {
            Map.Entry<Slot, Recount> first = running.entrySet().iterator().next();
            step(first.getKey(), first.getValue());
        }
    }

    private void step(Slot slot, Recount recount) {
        recount.scan.read(stepsPerTurn);
        if (recount.scan.done()) {
            running.remove(slot);
            recount.onResult.accept(recount.scan);
            recount.waiting.forEach(Runnable::run);
        }
    }
}
