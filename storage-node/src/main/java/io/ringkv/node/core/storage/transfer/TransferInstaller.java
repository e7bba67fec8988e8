package io.ringkv.node.core.storage.transfer;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.AppliedRecord;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.WatermarkCleanup;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Replaces the content of slots with complete {@linkplain StagedTransfers staged transfers}, a part in each event loop turn.
 * Until the installation is finished, even across a restart, the slot is excluded from quorums (rule G3).
 */
public final class TransferInstaller {
    /** Even an empty chunk opens cursors. */
    private static final int CHUNKS_PER_TURN = 16;

    private static final class Installation {
        final Slot slot;
        final Consumer<Boolean> done;
        byte @Nullable [] applied;
        /** Whether the last chunk is applied, and only its digest remains to be compared. */
        boolean awaitsRecount;

        Installation(Slot slot, Consumer<Boolean> done) {
            this.slot = slot;
            this.done = done;
        }
    }

    private record Entry(byte[] key, StagedEntry content, boolean isLast) {}

    private enum Progress {
        APPLIED,
        /** The entry needs another turn. */
        UNFINISHED,
        FAILED
    }

    private final Rows rows;
    private final TransferWriter writer;
    private final StagedTransfers staged;
    private final int bytesPerTurn;
    private final Deque<Installation> waiting = new ArrayDeque<>();
    private Runnable onFinished = () -> {};

    /**
     * Resumes the installations of an earlier process, unless the store may have lost a part of them.
     *
     * @param bytesPerTurn limits the work that blocks other requests
     */
    public TransferInstaller(
            SlotTable slots,
            Rows rows,
            TransferWriter writer,
            StagedTransfers staged,
            int bytesPerTurn) {
        this.rows = rows;
        this.writer = writer;
        this.staged = staged;
        this.bytesPerTurn = bytesPerTurn;
        for (Slot slot : slots.all()) {
            if (slot.isInstalling() && slot.suspect()) {
                slot.abortInstalling();
                rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
                staged.discardEntries(slot.number());
            } else if (slot.isInstalling()) {
                waiting.add(new Installation(slot, digestMatches -> {}));
            }
        }
    }

    /** @param action runs whenever an installation has finished, so that its slot can be reported again */
    public void whenFinished(Runnable action) {
        onFinished = action;
    }

    /** @param done receives whether the slot has reached the digest of the transfer */
    public void begin(Slot slot, Consumer<Boolean> done) {
        slot.startInstalling();
        rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
        waiting.add(new Installation(slot, done));
    }

    /** Whether the next turn should start at once. */
    public boolean hasPendingWork() {
        return !waiting.isEmpty()
                || staged.hasPendingWork()
                || writer.recounts().hasPendingWork();
    }

    /** Installations take turns, so that a large slot does not keep small ones out of their quorums. */
    public void endTurn() {
        writer.recounts().endTurn();
        // An installation must be faster than the records that follow it.
        long budget = bytesPerTurn + staged.takeContinuedBytes();
        Installation next = waiting.poll();
        if (next == null) {
            return;
        }
        if (!next.slot.isInstalling()) {
            // The slot has moved away.
            staged.discardUnlessIncomplete(next.slot);
        } else if (writer.recounts().isRunning(next.slot) || !step(next, budget)) {
            waiting.add(next);
        }
    }

    /**
     * Applies some entries and deletes each in the same batch, so that a restart resumes after it. Returns whether the
     * installation has finished.
     */
    private boolean step(Installation installation, long budget) {
        Slot slot = installation.slot;
        List<Entry> entries = next(installation, budget);
        Progress progress = entries.isEmpty() ? Progress.FAILED : Progress.APPLIED;
        for (Entry entry : entries) {
            progress = apply(installation, entry);
            if (progress != Progress.APPLIED) {
                break;
            }
            rows.batch(slot.number()).delete(RowSpace.COPY, slot.number(), entry.key);
            installation.applied = entry.key;
            if (entry.isLast && entry.content.isComplete()) {
                slot.markSynced(entry.content.term(), entry.content.position());
            }
        }
        if (progress == Progress.FAILED) {
            slot.abortInstalling();
            staged.discardEntries(slot.number());
        }
        if (slot.isInstalling()) {
            return false;
        }
        rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
        staged.installed(slot);
        installation.done.accept(progress != Progress.FAILED);
        onFinished.run();
        return true;
    }

    private List<Entry> next(Installation installation, long budget) {
        List<Entry> entries = new ArrayList<>();
        int number = installation.slot.number();
        try (RowCursor cursor = rows.scan(RowSpace.COPY, number, installation.applied)) {
            boolean hasMore = cursor.next();
            for (long bytes = 0; hasMore && bytes < budget; ) {
                byte[] key = cursor.key();
                byte[] row = cursor.row();
                StagedEntry content = StagedEntry.decode(row);
                hasMore = cursor.next();
                entries.add(new Entry(key, content, !hasMore));
                TransferChunk chunk = content.chunk();
                bytes += Math.max(
                        row.length, chunk == null ? ChunkLimits.BYTES_PER_KEY : cost(chunk));
            }
        }
        return entries;
    }

    /** A chunk that replaces a key range may delete many more rows than it has. */
    private int cost(TransferChunk chunk) {
        return chunk.incremental()
                ? bytesPerTurn / CHUNKS_PER_TURN + chunk.keys().size() * ChunkLimits.BYTES_PER_KEY
                : bytesPerTurn;
    }

    private Progress apply(Installation installation, Entry entry) {
        Slot slot = installation.slot;
        long term = entry.content.term();
        TransferChunk chunk = entry.content.chunk();
        if (chunk == null) {
            ReplicatedRecord record = Objects.requireNonNull(entry.content.record());
            AppliedRecord.apply(rows, slot, new Key(slot.number(), record.key()), record, false);
            return Progress.APPLIED;
        }
        if (installation.awaitsRecount) {
            return slot.digest() == chunk.digest() ? Progress.APPLIED : Progress.FAILED;
        }
        byte[] split = writer.splitKey(slot, chunk);
        if (split != null) {
            if (!writer.apply(slot, term, chunk.part(chunk.after(), split))) {
                return Progress.FAILED;
            }
            byte[] rest = StagedEntry.encode(term, chunk.part(split, chunk.through()));
            rows.batch(slot.number()).put(RowSpace.COPY, slot.number(), entry.key, rest);
            return Progress.UNFINISHED;
        }
        Version purgeStep = writer.purgeStep(slot, chunk);
        if (purgeStep != null) {
            WatermarkCleanup.raise(rows, slot, slot.watermarks().withPurged(purgeStep));
            return Progress.UNFINISHED;
        }
        if (writer.apply(slot, term, chunk)) {
            return Progress.APPLIED;
        }
        installation.awaitsRecount = writer.recounts().isRunning(slot);
        return installation.awaitsRecount ? Progress.UNFINISHED : Progress.FAILED;
    }
}
