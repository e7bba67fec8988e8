package io.ringkv.node.core.transfer;

import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.AppliedRecord;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotTable;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.ReplicatedRecord;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Replaces the content of slots with complete {@linkplain StagedTransfers staged transfers}, a part in each event loop turn.
 * Until the installation is finished, even across a restart, the slot is excluded from quorums (rule G3).
 */
public final class TransferInstaller {
    private static final class Installation {
        final Slot slot;
        final Consumer<Boolean> done;
        byte @Nullable [] applied;

        Installation(Slot slot, Consumer<Boolean> done) {
            this.slot = slot;
            this.done = done;
        }
    }

    private record Entry(byte[] key, StagedEntry content) {}

    private final Rows rows;
    private final TransferWriter writer;
    private final int bytesPerTurn;
    private final Deque<Installation> waiting = new ArrayDeque<>();
    private Runnable onFinished = () -> {};

    /**
     * Resumes the installations of an earlier process, unless the store may have lost a part of them.
     *
     * @param bytesPerTurn limits the work that blocks other requests
     */
    public TransferInstaller(SlotTable slots, Rows rows, TransferWriter writer, int bytesPerTurn) {
        this.rows = rows;
        this.writer = writer;
        this.bytesPerTurn = bytesPerTurn;
        for (Slot slot : slots.all()) {
            if (slot.isInstalling() && slot.suspect()) {
                slot.abortInstalling();
                rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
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
        return !waiting.isEmpty();
    }

    public void endTurn() {
        if (!waiting.isEmpty()) {
            Installation next = waiting.element();
            if (!next.slot.isInstalling() || apply(next)) {
                waiting.remove();
            }
        }
    }

    /**
     * Applies some entries and deletes each in the same batch, so that a restart resumes after it. Returns whether the
     * installation has finished.
     */
    private boolean apply(Installation installation) {
        Slot slot = installation.slot;
        List<Entry> entries = next(installation);
        boolean digestMatches = !entries.isEmpty();
        for (Entry entry : entries) {
            digestMatches = digestMatches && apply(slot, entry.content);
            rows.batch().delete(RowSpace.COPY, slot.number(), entry.key);
            installation.applied = entry.key;
        }
        if (!digestMatches) {
            slot.abortInstalling();
            dropRest(slot.number());
        }
        if (slot.isInstalling()) {
            return false;
        }
        rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
        installation.done.accept(digestMatches);
        onFinished.run();
        return true;
    }

    private List<Entry> next(Installation installation) {
        List<Entry> entries = new ArrayList<>();
        int number = installation.slot.number();
        try (RowCursor staged = rows.scan(RowSpace.COPY, number, installation.applied)) {
            int bytes = 0;
            while (bytes < bytesPerTurn && staged.next()) {
                entries.add(new Entry(staged.key(), StagedEntry.decode(staged.row())));
                bytes += staged.row().length;
            }
        }
        return entries;
    }

    private boolean apply(Slot slot, StagedEntry entry) {
        ReplicatedRecord record = entry.record();
        if (record != null) {
            AppliedRecord.apply(rows, slot, new Key(slot.number(), record.key()), record, false);
        }
        TransferChunk chunk = entry.chunk();
        if (chunk != null && !writer.apply(slot, entry.term(), chunk)) {
            return false;
        }
        if (chunk != null && chunk.last()) {
            slot.markSynced(entry.term(), chunk.position());
        }
        return true;
    }

    private void dropRest(int slot) {
        try (RowCursor staged = rows.scan(RowSpace.COPY, slot, null)) {
            while (staged.next()) {
                rows.batch().delete(RowSpace.COPY, slot, staged.key());
            }
        }
    }
}
