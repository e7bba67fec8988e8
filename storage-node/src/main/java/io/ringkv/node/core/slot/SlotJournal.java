package io.ringkv.node.core.slot;

import io.ringkv.node.core.rows.RowQueue;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntConsumer;

/**
 * Stores the states of all slots that a batch changes in one row, which costs much less than a row for each. A checkpoint
 * writes a separate row for each of these slots, a few with each batch. When it ends, the journal's rows from before its
 * start can be dropped.
 *
 * <p>A row has entries of the form {@code slot 2 | length 1 | state}.
 */
final class SlotJournal {
    private static final int HEADER_BYTES = 3;

    /** A checkpoint saves one slot for this many entries, which limits the journal to about twice that many for each slot. */
    private static final int ENTRIES_PER_SAVED_SLOT = 8;

    private static final int DROPS_PER_BATCH = 16;

    private final RowQueue rows = new RowQueue('j');

    /** The slots whose newest state may be only in the journal. */
    private final BitSet journaled = new BitSet(SlotSet.SLOTS);

    private byte[] buffer = {};
    private int nextSlot;
    private long checkpointStart;

    /** The rows below this number are no longer needed. */
    private long obsoleteEnd;

    /** Replaces the states, which are those of the slots' own rows, with newer ones. */
    void replay(KeyValueStore store, @Nullable SlotState[] states) {
        rows.load(store, row -> {
            for (int at = 0; at < row.length; ) {
                int slot = Bytes.getShort(row, at);
                int end = at + HEADER_BYTES + Byte.toUnsignedInt(row[at + 2]);
                SlotState known = states[slot];
                if (known == null || known.journalRow() <= rows.next()) {
                    states[slot] =
                            SlotState.decode(Arrays.copyOfRange(row, at + HEADER_BYTES, end));
                    journaled.set(slot);
                }
                at = end;
            }
        });
        checkpointStart = rows.next();
    }

    /** Returns the {@link SlotState#journalRow} for a state that is saved now. */
    long nextRow() {
        return rows.next();
    }

    /** @param save writes a slot's own row */
    void add(StoreBatch batch, Slot[] slots, int[] changed, IntConsumer save) {
        int end = 0;
        for (int slot : changed) {
            if (end + HEADER_BYTES + SlotState.BYTES_MAX > buffer.length) {
                buffer = Arrays.copyOf(buffer, 2 * (end + SlotState.BYTES_MAX));
            }
            int start = end;
            end = slots[slot].state(0).encode(buffer, start + HEADER_BYTES);
            Bytes.putShort(buffer, start, slot);
            buffer[start + 2] = (byte) (end - start - HEADER_BYTES);
            journaled.set(slot);
        }
        rows.add(batch, Arrays.copyOf(buffer, end));
        for (int i = 0; i < changed.length; i += ENTRIES_PER_SAVED_SLOT) {
            saveNext(save);
        }
        if (obsoleteEnd > rows.oldest()) {
            rows.dropOldest(batch, Math.min(DROPS_PER_BATCH, obsoleteEnd - rows.oldest()));
        }
    }

    private void saveNext(IntConsumer save) {
        int slot = journaled.nextSetBit(nextSlot);
        if (slot >= 0) {
            save.accept(slot);
            journaled.clear(slot);
        } else {
            obsoleteEnd = checkpointStart;
            checkpointStart = rows.next();
        }
        nextSlot = slot + 1;
    }
}
