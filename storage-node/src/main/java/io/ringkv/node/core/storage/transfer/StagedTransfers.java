package io.ringkv.node.core.storage.transfer;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.node.core.storage.rows.RowDeleter;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Slot transfers that are staged apart from their slots until all chunks have arrived, so that a term recovery finds
 * the old content and never a partial transfer (rule G3). A complete transfer {@linkplain TransferInstaller replaces} the
 * slot's content.
 */
public final class StagedTransfers {
    /**
     * The mode of {@code SYNC_SLOT} in which the receiver stages a chunk instead of applying it. The sender goes on sending
     * records after the last chunk, and the receiver stages them until the installation has caught up. Otherwise each transfer
     * of a busy slot would need another one.
     */
    public static final String MODE = "continued";

    private static final int DELETES_PER_TURN = 2_000;

    private static final class StagedTransfer {
        final long term;
        byte @Nullable [] through;
        int entries;
        boolean isComplete;
        /** The record that may follow the last chunk next; 0 if none may. */
        long nextSequence;

        StagedTransfer(long term, byte @Nullable [] after) {
            this.term = term;
            this.through = after;
        }
    }

    private final SlotTable slots;
    private final Rows rows;
    private final Map<Integer, StagedTransfer> transfers = new LinkedHashMap<>();
    /** The slots that still have entries of an abandoned transfer. */
    private final Map<Integer, RowDeleter> discarding = new LinkedHashMap<>();

    private long continuedBytes;

    /** Discards the incomplete transfers that an earlier process has staged. */
    public StagedTransfers(SlotTable slots, Rows rows) {
        this.slots = slots;
        this.rows = rows;
        try (RowCursor staged = rows.scanAll(RowSpace.COPY)) {
            while (staged.next()) {
                if (!slots.get(staged.slot()).isInstalling()) {
                    discardEntries(staged.slot());
                }
            }
        }
    }

    /**
     * Starts to stage a transfer. Returns false if the entries of an earlier one are not all deleted yet.
     *
     * @param term the term with which the slot is in sync once the transfer is applied
     * @param after null, or the key through which the transfer was applied directly
     */
    public boolean begin(Slot slot, long term, byte @Nullable [] after) {
        discard(slot);
        RowDeleter earlier = discarding.get(slot.number());
        if (earlier != null && earlier.delete(DELETES_PER_TURN) == DELETES_PER_TURN) {
            return false;
        }
        discarding.remove(slot.number());
        transfers.put(slot.number(), new StagedTransfer(term, after));
        slot.awaitStagedTransfer(term);
        return true;
    }

    /** Whether the slot's current transfer is staged, and lacks chunks. */
    public boolean awaitsChunks(Slot slot) {
        return incompleteTransferOf(slot) != null;
    }

    /**
     * Stages a chunk. Returns false if it is out of order or corrupt.
     *
     * @param isContinued whether records follow the last chunk
     */
    public boolean add(Slot slot, long term, TransferChunk chunk, boolean isContinued) {
        if (chunk.first() && !begin(slot, term, null)) {
            return false;
        }
        StagedTransfer transfer = incompleteTransferOf(slot);
        if (transfer == null
                || transfer.term != term
                || !Arrays.equals(transfer.through, chunk.after())
                || !TransferWriter.isIntact(slot, chunk)) {
            return false;
        }
        put(slot, transfer, StagedEntry.encode(term, chunk));
        transfer.through = chunk.through();
        transfer.isComplete = chunk.last();
        transfer.nextSequence = chunk.last() && isContinued ? chunk.position() + 1 : 0;
        return true;
    }

    /** Whether the record is the next one after the transfer that is being installed. */
    public boolean isContinuedBy(ReplicatedRecord record) {
        StagedTransfer transfer = transfers.get(record.slot());
        return transfer != null
                && transfer.term == record.term()
                && transfer.nextSequence == record.row().sequence();
    }

    /** Stages a replicated record for a slot with a staged transfer. Returns false if the slot has no such transfer. */
    public boolean add(Slot slot, ReplicatedRecord record) {
        StagedTransfer transfer =
                slot.isInstalling() ? transfers.get(slot.number()) : incompleteTransferOf(slot);
        if (transfer == null) {
            return false;
        }
        byte[] through = transfer.through;
        if (transfer.isComplete) {
            byte[] entry = StagedEntry.encode(transfer.term, record, true);
            put(slot, transfer, entry);
            transfer.nextSequence++;
            continuedBytes += Math.max(entry.length, ChunkLimits.BYTES_PER_KEY);
        } else if (through != null && Arrays.compareUnsigned(record.key(), through) <= 0) {
            // For a key after the staged range, a later chunk brings the newest state.
            put(slot, transfer, StagedEntry.encode(transfer.term, record, false));
        }
        return true;
    }

    /** Returns the bytes that were staged after last chunks since the previous call. */
    long takeContinuedBytes() {
        long bytes = continuedBytes;
        continuedBytes = 0;
        return bytes;
    }

    private @Nullable StagedTransfer incompleteTransferOf(Slot slot) {
        StagedTransfer transfer = transfers.get(slot.number());
        return transfer == null || transfer.isComplete || transfer.term != slot.transferTerm()
                ? null
                : transfer;
    }

    private void put(Slot slot, StagedTransfer transfer, byte[] row) {
        rows.batch(slot.number())
                .put(RowSpace.COPY, slot.number(), StagedEntry.key(transfer.entries++), row);
    }

    /** Abandons the slot's staged transfer, if it has one. */
    public void discard(Slot slot) {
        if (transfers.remove(slot.number()) != null) {
            discardEntries(slot.number());
        }
    }

    /** Abandons an installation, but not a later transfer of the same slot. */
    void discardUnlessIncomplete(Slot slot) {
        if (!awaitsChunks(slot)) {
            transfers.remove(slot.number());
            discardEntries(slot.number());
        }
    }

    /** Forgets a transfer whose installation has ended. */
    void installed(Slot slot) {
        transfers.remove(slot.number());
    }

    void discardEntries(int slot) {
        discarding.computeIfAbsent(slot, any -> RowDeleter.ofStagedTransfer(rows, slot));
    }

    boolean hasPendingWork() {
        return !discarding.isEmpty();
    }

    /** Discards the transfers that were aborted before their last chunk, and deletes some entries. */
    public void endTurn() {
        if (!transfers.isEmpty()) {
            transfers.entrySet().removeIf(entry -> {
                boolean isAborted =
                        !entry.getValue().isComplete && !awaitsChunks(slots.get(entry.getKey()));
                if (isAborted) {
                    discardEntries(entry.getKey());
                }
                return isAborted;
            });
        }
        int budget = DELETES_PER_TURN;
        while (budget > 0 && !discarding.isEmpty()) {
            Iterator<RowDeleter> first = discarding.values().iterator();
            budget -= first.next().delete(budget);
            if (budget > 0) {
                first.remove();
            }
        }
    }
}
