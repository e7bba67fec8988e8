package io.ringkv.node.core.slot;

import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * Persists the states of slots, in stores where a small row is cheap. Each batch includes the states of all slots that
 * it changes, so startup reads only these and no data rows.
 */
final class SlotStates {
    private static final byte[] STATE_KEY = {'s'};

    /** A marker row in slot 0. While it exists, the stored state of every non-empty slot is current. */
    private static final byte[] COMPLETE_KEY = {'c'};

    private static final byte[] NO_ROW = {};

    /** For fewer slots, adding and dropping a row of the journal costs as much as it saves. */
    private static final int JOURNALED_SLOTS_MIN = 8;

    private final Slot[] slots;
    private final DirtySlots changes;
    private final SlotJournal journal = new SlotJournal();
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
            states[i] = state == null ? null : SlotState.decode(state);
        }
        if (isComplete) {
            journal.replay(store, states);
        }
        for (int i = 0; i < slots.length; i++) {
            SlotState state = states[i];
            if (state != null) {
                slots[i].restore(state);
            }
        }
        return isComplete;
    }

    /** Makes the next batch store the states of all slots, because the stored ones may be wrong. */
    void markAllUnsaved(KeyValueStore store) {
        isComplete = false;
        // The new states must be newer than all of the journal.
        journal.replay(store, new SlotState[slots.length]);
        for (int i = 0; store.writesSlotStatePerBatch() && i < slots.length; i++) {
            changes.changed(i);
        }
    }

    /**
     * Adds the states of all slots that have changed since the last batch.
     *
     * @param mayUseJournal false while the node may still be downgraded to a release without it
     */
    void addTo(StoreBatch batch, boolean mayUseJournal) {
        int[] unsaved = changes.takeUnsaved();
        for (int i : unsaved) {
            prefetchSink += slots[i].prefetch();
        }
        if (mayUseJournal && isComplete && unsaved.length >= JOURNALED_SLOTS_MIN) {
            journal.add(batch, slots, unsaved, slot -> save(batch, slot));
        } else {
            for (int slot : unsaved) {
                save(batch, slot);
            }
        }
        if (!isComplete) {
            isComplete = true;
            batch.put(RowSpace.SLOT, 0, COMPLETE_KEY, NO_ROW);
        }
    }

    private void save(StoreBatch batch, int slot) {
        if (slots[slot].isEmpty() && journal.nextRow() == 0) {
            batch.delete(RowSpace.SLOT, slot, STATE_KEY);
        } else {
            int length = slots[slot].state(journal.nextRow()).encode(buffer, 0);
            batch.put(RowSpace.SLOT, slot, STATE_KEY, Arrays.copyOf(buffer, length));
        }
    }
}
