package io.ringkv.node.core.storage.slot;

import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;

import org.jspecify.annotations.Nullable;

/**
 * Persists the states of slots, in stores where a small row is cheap. Each batch includes the states of all slots that
 * it changes, or their entries in the {@link StateJournal}. So startup reads only these and no data rows.
 */
final class SlotStates {
    private static final byte[] STATE_KEY = {'s'};

    /** A marker row in slot 0. While it exists, the stored states and the journal cover every non-empty slot. */
    private static final byte[] COMPLETE_KEY = {'c'};

    private static final byte[] NO_ROW = {};

    /** All slots of a large turn would not fit into the CPU cache. */
    private static final int PREFETCHED_SLOTS = 32;

    private final Slot[] slots;
    private final DirtySlots changes;
    private final byte[] buffer = new byte[SlotState.BYTES_MAX];
    private boolean isComplete;

    /** Keeps the JIT compiler from eliminating the prefetch reads. */
    @SuppressWarnings("UnusedVariable")
    private long prefetchSink;

    SlotStates(Slot[] slots, DirtySlots changes) {
        this.slots = slots;
        this.changes = changes;
    }

    /** Restores metadata and states. Returns false if the store does not have all of them. */
    boolean restore(KeyValueStore store) {
        isComplete = store.get(RowSpace.SLOT, 0, COMPLETE_KEY) != null;
        if (isComplete && !store.writesSlotStatePerBatch()) {
            // The data was migrated from another kind of store. This one does not maintain the
            // states, so they go stale.
            try (StoreBatch batch = store.newBatch()) {
                batch.delete(RowSpace.SLOT, 0, COMPLETE_KEY);
                store.write(batch);
            }
            isComplete = false;
        }
        @Nullable SlotState[] states = new SlotState[slots.length];
        for (int i = 0; isComplete && i < slots.length; i++) {
            byte[] metadata = store.get(RowSpace.SLOT, i, Rows.metadataKey());
            if (metadata != null) {
                slots[i].restoreMetadata(metadata);
            }
            byte[] state = store.get(RowSpace.SLOT, i, STATE_KEY);
            if (state != null) {
                SlotState decoded = SlotState.decode(state);
                slots[i].restore(decoded);
                states[i] = decoded;
            }
        }
        if (isComplete) {
            changes.journal.replay(store, slots, states);
        }
        return isComplete;
    }

    /** Makes the next batch store the states of all slots, because the stored ones may be wrong. */
    void markAllUnsaved(KeyValueStore store) {
        isComplete = false;
        changes.journal.discard(store);
        for (int i = 0; store.writesSlotStatePerBatch() && i < slots.length; i++) {
            changes.changed(i);
        }
    }

    /** Adds the states of all slots that have changed since the last batch. */
    void addTo(StoreBatch batch) {
        changes.journal.addTo(batch, changes::changed);
        int[] unsaved = changes.takeUnsaved();
        for (int from = 0; from < unsaved.length; from += PREFETCHED_SLOTS) {
            int to = Math.min(unsaved.length, from + PREFETCHED_SLOTS);
            for (int i = from; i < to; i++) {
                prefetchSink += slots[unsaved[i]].prefetch(true);
            }
            for (int i = from; i < to; i++) {
                addTo(batch, slots[unsaved[i]]);
            }
        }
        if (!isComplete) {
            isComplete = true;
            batch.put(RowSpace.SLOT, 0, COMPLETE_KEY, NO_ROW);
        }
    }

    private void addTo(StoreBatch batch, Slot slot) {
        if (slot.isEmpty()) {
            batch.delete(RowSpace.SLOT, slot.number(), STATE_KEY);
        } else {
            batch.put(
                    RowSpace.SLOT,
                    slot.number(),
                    STATE_KEY,
                    buffer,
                    SlotState.encode(slot, changes.journal.nextRow(), buffer));
        }
    }
}
