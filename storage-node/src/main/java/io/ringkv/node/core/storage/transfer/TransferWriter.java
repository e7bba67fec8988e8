package io.ringkv.node.core.storage.transfer;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.StoredKey;
import io.ringkv.node.core.storage.rows.StoredKeys;
import io.ringkv.node.core.storage.rows.TombstoneIndex;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.node.core.storage.slot.TransferAccounting;
import io.ringkv.node.core.storage.slot.WatermarkCleanup;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * Applies a slot transfer. The transfer replaces the old content and never merges with it (rule T8): local rows that
 * the transfer lacks were left by writes that no recovery found. The slot's metadata (synced term and position) changes
 * only after the last chunk is stored, when the caller advances it (rule T2). An incomplete transfer loses nothing that
 * the metadata promises. Each key has either its old state or the sender's, with the ids of all requests that led to that
 * state (rule I1).
 */
public final class TransferWriter {
    /** Small chunks, as in the simulator, must not turn every transfer into many steps. */
    private static final int ROWS_PER_TURN_MIN = 8;

    private final Rows rows;
    private final boolean replaces;
    private final int rowsPerTurn;
    private final Recounts recounts;
    private long orphanRowsDropped;

    /** @param chunkBytes the size of a chunk, from which follows how many other rows one event loop turn may touch */
    public TransferWriter(Rows rows, Rules rules, int chunkBytes) {
        this.rows = rows;
        this.replaces = rules.isEnabled(Rule.T8);
        this.rowsPerTurn =
                Math.max(ROWS_PER_TURN_MIN, ChunkLimits.of(chunkBytes).keys());
        this.recounts = new Recounts(rows, 2 * rowsPerTurn);
    }

    public Recounts recounts() {
        return recounts;
    }

    /** Returns the number of dropped rows that the primary of a newer term did not have. */
    public long orphanRowsDropped() {
        return orphanRowsDropped;
    }

    /**
     * Applies a chunk. Returns false if the transfer has failed: either the chunk has a corrupt row, and nothing of it
     * is applied, or the slot did not reach the digest of the last chunk. A large slot may still reach it when its
     * {@linkplain #recounts recount} ends.
     */
    public boolean apply(Slot slot, long term, TransferChunk chunk) {
        if (!isIntact(slot, chunk)) {
            return false;
        }
        if (chunk.first()) {
            slot.startTransfer(term);
            rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
        }
        if (chunk.incremental()) {
            chunk.keys().forEach(incomingKey -> slot.addToTail(incomingKey.key()));
        } else {
            slot.clearTail();
        }
        raiseSessionFloor(slot, chunk.marks().floorMs());
        if (replaces) {
            dropOldContent(slot, chunk);
        }
        chunk.keys().forEach(incomingKey -> put(slot, incomingKey));
        slot.transferredThrough(chunk.through());
        if (!chunk.last()) {
            return true;
        }
        if (!chunk.marks().flushed().equals(slot.watermarks().flushed())) {
            slot.setFlushMark(chunk.marks().flushed(), chunk.flushedKeys());
            rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
        }
        adoptWatermarks(slot, chunk.marks());
        if (slot.digest() != chunk.digest()) {
            // The incrementally maintained digest may not match the rows on disk, so recompute it.
            recounts.start(slot);
        }
        return slot.digest() == chunk.digest() || !replaces;
    }

    /**
     * Returns the chunk with the local row wherever that is newer. Of two replicas at the same position, each may have
     * lost rows that the other one has. A key keeps the request ids of both replicas.
     */
    public TransferChunk withNewestRows(Slot slot, TransferChunk chunk) {
        List<StoredKey> newestKeys = new ArrayList<>(chunk.keys().size());
        List<StoredKey> local = localStates(slot, chunk);
        for (int i = 0; i < local.size(); i++) {
            newestKeys.add(chunk.keys().get(i).newestWith(slot.number(), local.get(i)));
        }
        return chunk.with(newestKeys);
    }

    private List<StoredKey> localStates(Slot slot, TransferChunk chunk) {
        List<byte[]> keys = chunk.keys().stream().map(StoredKey::key).toList();
        return keys.isEmpty() ? List.of() : StoredKeys.of(rows, slot.number(), chunk.after(), keys);
    }

    /** Whether one event loop turn can apply the chunk. If not, it must be staged, and is installed in steps. */
    public boolean fitsInTurn(Slot slot, TransferChunk chunk) {
        return splitKey(slot, chunk) == null && purgeStep(slot, chunk) == null;
    }

    /**
     * Returns null unless the chunk's range has far more keys here than at the sender. Otherwise returns the key through
     * which one event loop turn can replace them.
     */
    byte @Nullable [] splitKey(Slot slot, TransferChunk chunk) {
        if (chunk.incremental() || !replaces) {
            return null;
        }
        try (RowCursor local = rows.scan(RowSpace.DATA, slot.number(), chunk.after())) {
            byte[] previous = null;
            for (int seen = 0; local.next() && isWithin(chunk, local.key()); seen++) {
                if (seen == chunk.keys().size() + rowsPerTurn) {
                    return previous;
                }
                previous = local.key();
            }
            return null;
        }
    }

    /**
     * Returns null if one event loop turn can raise the purge watermark to that of the last chunk. Otherwise returns a
     * watermark that it can reach.
     */
    @Nullable
    Version purgeStep(Slot slot, TransferChunk chunk) {
        Version purged = slot.watermarks().purged();
        Version wanted = chunk.marks().purged();
        if (!chunk.last() || purged.compareTo(wanted) >= 0) {
            return null;
        }
        Version step =
                TombstoneIndex.purgeWatermark(rows, slot.number(), purged, wanted, rowsPerTurn);
        return step.equals(wanted) ? null : step;
    }

    static boolean isIntact(Slot slot, TransferChunk chunk) {
        return chunk.keys().stream()
                .allMatch(incomingKey -> incomingKey.row() == null
                        || Row.of(incomingKey.row()).intactFor(slot.number(), incomingKey.key()));
    }

    /**
     * Raises the session floor before deleting the request ids that the sender has dropped, so that a retry of such an
     * id never looks like a new request (rule I2).
     */
    private void raiseSessionFloor(Slot slot, long floorMs) {
        if (floorMs > slot.watermarks().floorMs()) {
            WatermarkCleanup.raise(rows, slot, slot.watermarks().withFloor(floorMs));
        }
    }

    /**
     * Sets the slot's watermarks to the sender's. This replica may have applied a higher watermark that no recovery
     * found.
     */
    private void adoptWatermarks(Slot slot, SlotWatermarks marks) {
        if (marks.equals(slot.watermarks())) {
            return;
        }
        if (marks.floorMs() >= slot.watermarks().floorMs()
                && marks.purged().compareTo(slot.watermarks().purged()) >= 0) {
            WatermarkCleanup.raise(rows, slot, marks);
        } else {
            // The digest now differs, which causes a recount.
            slot.watermarks(marks);
        }
    }

    /**
     * Deletes the old content of the chunk's key range. The deletes stay in the batch, so reads still see all old rows.
     * They are written atomically with the new rows.
     */
    private void dropOldContent(Slot slot, TransferChunk chunk) {
        if (chunk.incremental()) {
            List<StoredKey> stored = localStates(slot, chunk);
            for (int i = 0; i < stored.size(); i++) {
                drop(slot, stored.get(i), chunk.keys().get(i));
            }
        } else {
            dropRange(slot, chunk);
        }
    }

    private void dropRange(Slot slot, TransferChunk chunk) {
        Iterator<StoredKey> incoming = chunk.keys().iterator();
        StoredKey incomingKey = incoming.hasNext() ? incoming.next() : null;
        try (StoredKeys stored = new StoredKeys(rows, slot.number(), chunk.after())) {
            StoredKey local = stored.next();
            while (local != null && isWithin(chunk, local.key())) {
                while (incomingKey != null
                        && Arrays.compareUnsigned(incomingKey.key(), local.key()) < 0) {
                    incomingKey = incoming.hasNext() ? incoming.next() : null;
                }
                boolean isInChunk =
                        incomingKey != null && Arrays.equals(incomingKey.key(), local.key());
                drop(slot, local, isInChunk ? incomingKey : null);
                local = stored.next();
            }
        }
    }

    private static boolean isWithin(TransferChunk chunk, byte[] key) {
        return chunk.through() == null || Arrays.compareUnsigned(key, chunk.through()) <= 0;
    }

    private void drop(Slot slot, StoredKey local, @Nullable StoredKey incomingKey) {
        byte[] incomingRow = incomingKey == null ? null : incomingKey.row();
        Key key = new Key(slot.number(), local.key());
        TransferAccounting.removed(slot, key, local);
        if (local.row() != null && Row.of(local.row()).isTombstone()) {
            rows.indexTombstone(key, Row.of(local.row()).version(), false);
        }
        if (local.row() != null && incomingRow != null) {
            requireSameContent(slot, local.key(), local.row(), incomingRow);
        } else if (local.row() != null) {
            rows.batch(slot.number()).delete(RowSpace.DATA, slot.number(), local.key());
            rows.setListed(key, false);
            rows.invalidate(key);
            orphanRowsDropped++;
        }
        for (byte[] id : local.ids()) {
            rows.dropRequestId(key, StoredRequestId.decode(id).id());
        }
    }

    /** Checks rule W1. A corrupt row has no version, and the transfer repairs it. */
    private static void requireSameContent(Slot slot, byte[] key, byte[] local, byte[] incoming) {
        Row row = Row.of(local);
        if (row.intactFor(slot.number(), key)
                && row.version().equals(Row.of(incoming).version())) {
            InvariantViolation.require(
                    Arrays.equals(local, incoming),
                    "slot " + slot.number() + " has two contents of version " + row.version());
        }
    }

    private void put(Slot slot, StoredKey incomingKey) {
        Key key = new Key(slot.number(), incomingKey.key());
        if (incomingKey.row() != null) {
            rows.invalidate(key);
            rows.batch(slot.number())
                    .put(RowSpace.DATA, slot.number(), incomingKey.key(), incomingKey.row());
            Row row = Row.of(incomingKey.row());
            rows.setListed(key, row.holdsKey());
            if (row.isTombstone()) {
                // A damaged disk may have lost the row, but kept its entry in the other form.
                rows.indexTombstone(key, row.version(), false);
                rows.indexTombstone(key, row.version(), true);
            }
        }
        for (byte[] row : incomingKey.ids()) {
            rows.putRequestId(key, StoredRequestId.decode(row));
        }
        TransferAccounting.added(slot, key, incomingKey);
    }
}
