package io.ringkv.node.core.copy;

import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotTable;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.ReplicatedRecord;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Slot transfers that are staged apart from their slots until all chunks have arrived, so that a term recovery finds
 * the old content and never a partial transfer (rule G3). A complete transfer {@linkplain Replacements replaces} the
 * slot's content.
 */
public final class KeptCopies {
    /** The mode of {@code SYNC_SLOT} in which the receiver stages a chunk instead of applying it. */
    public static final String MODE = "kept";

    private static final class Copy {
        final long term;
        byte @Nullable [] through;
        int entries;

        Copy(long term) {
            this.term = term;
        }
    }

    private final SlotTable slots;
    private final Rows rows;
    private final Map<Integer, Copy> copies = new LinkedHashMap<>();

    /** Drops the incomplete transfers that an earlier process has staged. */
    public KeptCopies(SlotTable slots, Rows rows) {
        this.slots = slots;
        this.rows = rows;
        try (RowCursor kept = rows.scanAll(RowSpace.COPY)) {
            while (kept.next()) {
                if (!slots.get(kept.slot()).isReplaced()) {
                    rows.batch().delete(RowSpace.COPY, kept.slot(), kept.key());
                }
            }
        }
    }

    /**
     * Stages a chunk. Returns false if it is out of order or corrupt.
     *
     * @param term the term with which the slot is in sync once the transfer is applied
     */
    public boolean add(Slot slot, long term, CopyChunk piece) {
        if (piece.first()) {
            drop(slot.number(), copies.remove(slot.number()));
            copies.put(slot.number(), new Copy(term));
            slot.awaitCopy(term);
        }
        Copy copy = copyOf(slot);
        if (copy == null
                || copy.term != term
                || !Arrays.equals(copy.through, piece.after())
                || !CopyWriter.isIntact(slot, piece)) {
            return false;
        }
        put(slot, copy, KeptEntry.encode(term, piece));
        copy.through = piece.through();
        if (piece.last()) {
            copies.remove(slot.number());
        }
        return true;
    }

    /** Stages a replicated record for a slot with a staged transfer. Returns false if the slot has no such transfer. */
    public boolean add(Slot slot, ReplicatedRecord record) {
        Copy copy = copyOf(slot);
        if (copy == null) {
            return false;
        }
        byte[] through = copy.through;
        // For a key after the staged range, a later chunk brings the newest state.
        if (through != null && Arrays.compareUnsigned(record.key(), through) <= 0) {
            put(slot, copy, KeptEntry.encode(copy.term, record));
        }
        return true;
    }

    private @Nullable Copy copyOf(Slot slot) {
        Copy copy = copies.get(slot.number());
        return copy == null || copy.term != slot.copyTerm() ? null : copy;
    }

    private void put(Slot slot, Copy copy, byte[] row) {
        rows.batch().put(RowSpace.COPY, slot.number(), KeptEntry.key(copy.entries++), row);
    }

    private void drop(int slot, @Nullable Copy copy) {
        for (int i = 0; copy != null && i < copy.entries; i++) {
            rows.batch().delete(RowSpace.COPY, slot, KeptEntry.key(i));
        }
    }

    /** Drops the transfers that were aborted before their last chunk. */
    public void endTurn() {
        if (!copies.isEmpty()) {
            copies.entrySet().removeIf(one -> {
                boolean isOver = copyOf(slots.get(one.getKey())) == null;
                if (isOver) {
                    drop(one.getKey(), one.getValue());
                }
                return isOver;
            });
        }
    }
}
