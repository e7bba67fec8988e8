package io.ringkv.node.core.transfer;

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
 * the old content and never a partial transfer (rule G3). A complete transfer {@linkplain TransferInstaller replaces} the
 * slot's content.
 */
public final class StagedTransfers {
    /** The mode of {@code SYNC_SLOT} in which the receiver stages a chunk instead of applying it. */
    public static final String MODE = "kept";

    private static final class StagedTransfer {
        final long term;
        byte @Nullable [] through;
        int entries;

        StagedTransfer(long term) {
            this.term = term;
        }
    }

    private final SlotTable slots;
    private final Rows rows;
    private final Map<Integer, StagedTransfer> transfers = new LinkedHashMap<>();

    /** Drops the incomplete transfers that an earlier process has staged. */
    public StagedTransfers(SlotTable slots, Rows rows) {
        this.slots = slots;
        this.rows = rows;
        try (RowCursor staged = rows.scanAll(RowSpace.COPY)) {
            while (staged.next()) {
                if (!slots.get(staged.slot()).isInstalling()) {
                    rows.batch().delete(RowSpace.COPY, staged.slot(), staged.key());
                }
            }
        }
    }

    /**
     * Stages a chunk. Returns false if it is out of order or corrupt.
     *
     * @param term the term with which the slot is in sync once the transfer is applied
     */
    public boolean add(Slot slot, long term, TransferChunk chunk) {
        if (chunk.first()) {
            drop(slot.number(), transfers.remove(slot.number()));
            transfers.put(slot.number(), new StagedTransfer(term));
            slot.awaitStagedTransfer(term);
        }
        StagedTransfer transfer = transferOf(slot);
        if (transfer == null
                || transfer.term != term
                || !Arrays.equals(transfer.through, chunk.after())
                || !TransferWriter.isIntact(slot, chunk)) {
            return false;
        }
        put(slot, transfer, StagedEntry.encode(term, chunk));
        transfer.through = chunk.through();
        if (chunk.last()) {
            transfers.remove(slot.number());
        }
        return true;
    }

    /** Stages a replicated record for a slot with a staged transfer. Returns false if the slot has no such transfer. */
    public boolean add(Slot slot, ReplicatedRecord record) {
        StagedTransfer transfer = transferOf(slot);
        if (transfer == null) {
            return false;
        }
        byte[] through = transfer.through;
        // For a key after the staged range, a later chunk brings the newest state.
        if (through != null && Arrays.compareUnsigned(record.key(), through) <= 0) {
            put(slot, transfer, StagedEntry.encode(transfer.term, record));
        }
        return true;
    }

    private @Nullable StagedTransfer transferOf(Slot slot) {
        StagedTransfer transfer = transfers.get(slot.number());
        return transfer == null || transfer.term != slot.transferTerm() ? null : transfer;
    }

    private void put(Slot slot, StagedTransfer transfer, byte[] row) {
        rows.batch().put(RowSpace.COPY, slot.number(), StagedEntry.key(transfer.entries++), row);
    }

    private void drop(int slot, @Nullable StagedTransfer transfer) {
        for (int i = 0; transfer != null && i < transfer.entries; i++) {
            rows.batch().delete(RowSpace.COPY, slot, StagedEntry.key(i));
        }
    }

    /** Drops the transfers that were aborted before their last chunk. */
    public void endTurn() {
        if (!transfers.isEmpty()) {
            transfers.entrySet().removeIf(entry -> {
                boolean isAborted = transferOf(slots.get(entry.getKey())) == null;
                if (isAborted) {
                    drop(entry.getKey(), entry.getValue());
                }
                return isAborted;
            });
        }
    }
}
