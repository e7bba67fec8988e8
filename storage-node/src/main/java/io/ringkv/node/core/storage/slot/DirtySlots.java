package io.ringkv.node.core.storage.slot;

import io.ringkv.protocol.view.SlotSet;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntConsumer;

/** Tracks the numbers of the slots that have changed, until a consumer takes them. */
public final class DirtySlots {
    final StateJournal journal = new StateJournal();

    private final BitSet metadataChanged = new BitSet(SlotSet.SLOTS);
    private final BitSet flushed = new BitSet(SlotSet.SLOTS);
    private final BitSet unsaved = new BitSet(SlotSet.SLOTS);
    /** The same slots as a list, because a batch changes few of them. */
    private final int[] unsavedList = new int[SlotSet.SLOTS];

    private int count;
    private IntConsumer flushWatcher = slot -> {};

    /** Records that the slot's metadata (synced term, position and watermarks) has changed. */
    void metadataChanged(int slot) {
        metadataChanged.set(slot);
        changed(slot);
    }

    /** Records that the slot's state differs from the stored one. */
    void changed(int slot) {
        if (!unsaved.get(slot)) {
            unsaved.set(slot);
            unsavedList[count++] = slot;
        }
    }

    /** Like {@link #changed}, for a write that has changed only this and the position. */
    void written(Slot slot, long digestChange, long bytesChange, boolean isNewKey) {
        if (!unsaved.get(slot.number())
                && !journal.tryAdd(slot, count, digestChange, bytesChange, isNewKey)) {
            changed(slot.number());
        }
    }

    void watchFlushMarks(IntConsumer watcher) {
        flushWatcher = watcher;
    }

    void flushMarkChanged(int slot) {
        flushed.set(slot);
        flushWatcher.accept(slot);
    }

    boolean wasFlushed(int slot) {
        return flushed.get(slot);
    }

    /** Returns the slots whose metadata may have changed since the last call. */
    SlotSet takeMetadataChanges() {
        SlotSet taken = SlotSet.of(metadataChanged);
        metadataChanged.clear();
        return taken;
    }

    /** Returns the slots with an unsaved state, and counts them as saved. */
    int[] takeUnsaved() {
        int[] taken = Arrays.copyOf(unsavedList, count);
        for (int slot : taken) {
            unsaved.clear(slot);
        }
        count = 0;
        return taken;
    }
}
