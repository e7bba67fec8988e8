package io.ringkv.node.core.storage.slot;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.storage.rows.DeltaRows;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.tree.Varints;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntConsumer;

/**
 * What plain writes have changed in the states of their slots. A large batch changes hundreds of slots, and a row for each would take a fifth
 * of the time of an {@code MSET}. It gets one row of entries instead, and startup adds those to the stored states that are older. Once the
 * journal is long, a <em>checkpoint</em> stores the states of its slots over the next batches, and then deletes its rows.
 *
 * <p>An entry is {@code slot, with the highest bit for a new key 2 | change of the digest 8 | position | change of the bytes}. The last
 * two are varints, and the sign of the last is in its lowest bit.
 */
final class StateJournal {
    private static final int NEW_KEY = 1 << 15;
    private static final int VARINTS_AT = Short.BYTES + Long.BYTES;
    private static final int ENTRY_BYTES_MAX = VARINTS_AT + 2 * SlotState.NUMBER_BYTES_MAX;

    /** Startup reads the rows one by one, so each counts as this many bytes more. */
    private static final int ROW_BYTES = 1 << 10;

    /** A checkpoint stores this many states in each batch, and another for about every second entry. */
    private static final int STATES_PER_BATCH = 16;

    private static final int BYTES_PER_STATE = 32;

    private final DeltaRows stored = DeltaRows.ofSlotStates();

    /** The slots that have got entries since the last checkpoint began. */
    private final BitSet journaled = new BitSet(Slots.ALL);

    // What the current checkpoint has yet to store, and the rows that it then deletes
    private final BitSet dueSlots = new BitSet(Slots.ALL);
    private long dueRows;

    private byte[] entries = new byte[ROW_BYTES];
    private int length;
    private int lastSlot = -1;
    private long bytes;
    private long bytesMax;

    /** @param limit the size at which a checkpoint begins; 0 to add no entries */
    void limitTo(long limit) {
        bytesMax = limit;
    }

    /**
     * Returns false if the slot's state should be stored instead. That is cheaper for the first four slots of a batch, or fewer with the tiny
     * limits of tests, and for a slot that is written repeatedly.
     */
    boolean tryAdd(
            Slot slot, int unsavedSlots, long digestChange, long bytesChange, boolean isNewKey) {
        if (bytesMax == 0 || unsavedSlots < bytesMax >> 20 || slot.number() == lastSlot) {
            return false;
        }
        if (length + ENTRY_BYTES_MAX > entries.length) {
            entries = Arrays.copyOf(entries, 2 * entries.length);
        }
        lastSlot = slot.number();
        journaled.set(lastSlot);
        Bytes.putShort(entries, length, lastSlot | (isNewKey ? NEW_KEY : 0));
        Bytes.putLong(entries, length + Short.BYTES, digestChange);
        length = Varints.put(entries, length + VARINTS_AT, slot.position());
        length = Varints.put(entries, length, bytesChange << 1 ^ bytesChange >> 63);
        return true;
    }

    /** A stored state names this row. Log positions cannot tell which is newer, because a recovery may take a slot back within its term. */
    long nextRow() {
        return stored.nextNumber();
    }

    /** @param mustSave gets the slots whose states the same batch must store */
    void addTo(StoreBatch batch, IntConsumer mustSave) {
        if (length > 0) {
            stored.add(batch, Arrays.copyOf(entries, length));
            bytes += length + Math.min(ROW_BYTES, bytesMax / 16);
        }
        if (dueRows == 0 && bytes > bytesMax) {
            dueSlots.or(journaled);
            journaled.clear();
            dueRows = stored.size();
            bytes = 0;
        }
        if (dueRows > 0) {
            continueCheckpoint(batch, STATES_PER_BATCH + length / BYTES_PER_STATE, mustSave);
        }
        length = 0;
        lastSlot = -1;
    }

    private void continueCheckpoint(StoreBatch batch, int slotsMax, IntConsumer mustSave) {
        int slot = dueSlots.nextSetBit(0);
        for (int i = 0; i < slotsMax && slot >= 0; i++) {
            mustSave.accept(slot);
            dueSlots.clear(slot);
            slot = dueSlots.nextSetBit(slot);
        }
        if (slot < 0) {
            stored.dropOldest(batch, dueRows);
            dueRows = 0;
        }
    }

    /**
     * Adds the entries to the slots, which makes their states unsaved. The next batch then deletes the rows.
     *
     * @param states those that the slots have been restored from; null for none
     */
    void replay(KeyValueStore store, Slot[] slots, @Nullable SlotState[] states) {
        stored.load(store, (row, number) -> {
            for (int at = 0; at < row.length; ) {
                int slot = Bytes.getShort(row, at) & ~NEW_KEY;
                int changeAt = Varints.skip(row, at + VARINTS_AT);
                long change = Varints.get(row, changeAt);
                SlotState state = states[slot];
                if (state != null && number >= state.journalRow()) {
                    Version version = new Version(state.term(), Varints.get(row, at + VARINTS_AT));
                    slots[slot].restoreWrite(
                            version,
                            Bytes.getLong(row, at + Short.BYTES),
                            change >>> 1 ^ -(change & 1),
                            row[at] < 0);
                }
                at = Varints.skip(row, changeAt);
            }
        });
        dueRows = stored.size();
    }

    /** Has the next batch delete the rows, because it stores all states. */
    void discard(KeyValueStore store) {
        stored.loadRange(store);
        dueRows = stored.size();
    }
}
