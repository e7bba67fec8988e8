package io.ringkv.node.core.copy;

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
 * Replaces the content of slots with complete {@linkplain KeptCopies staged transfers}, a part in each event loop turn.
 * Until the installation is finished, even across a restart, the slot is excluded from quorums (rule G3).
 */
public final class Replacements {
    private static final class Replacement {
        final Slot slot;
        final Consumer<Boolean> done;
        byte @Nullable [] applied;

        Replacement(Slot slot, Consumer<Boolean> done) {
            this.slot = slot;
            this.done = done;
        }
    }

    private record Entry(byte[] key, KeptEntry content) {}

    private final Rows rows;
    private final CopyWriter writer;
    private final int bytesInATurn;
    private final Deque<Replacement> waiting = new ArrayDeque<>();
    private Runnable ended = () -> {};

    /**
     * Resumes the installations of an earlier process, unless the store may have lost a part of them.
     *
     * @param bytesInATurn limits the work that blocks other requests
     */
    public Replacements(SlotTable slots, Rows rows, CopyWriter writer, int bytesInATurn) {
        this.rows = rows;
        this.writer = writer;
        this.bytesInATurn = bytesInATurn;
        for (Slot slot : slots.all()) {
            if (slot.isReplaced() && slot.doubtful()) {
                slot.endReplacing();
                rows.putLabel(slot.number(), slot.encodeLabel());
            } else if (slot.isReplaced()) {
                waiting.add(new Replacement(slot, asPromised -> {}));
            }
        }
    }

    /** @param action runs whenever an installation has finished, so that its slot can be reported again */
    public void whenEnded(Runnable action) {
        ended = action;
    }

    /** @param done receives whether the slot has reached the digest of the transfer */
    public void begin(Slot slot, Consumer<Boolean> done) {
        slot.startReplacing();
        rows.putLabel(slot.number(), slot.encodeLabel());
        waiting.add(new Replacement(slot, done));
    }

    /** Whether the next turn should start at once. */
    public boolean unfinished() {
        return !waiting.isEmpty();
    }

    public void endTurn() {
        if (!waiting.isEmpty()) {
            Replacement next = waiting.element();
            if (!next.slot.isReplaced() || apply(next)) {
                waiting.remove();
            }
        }
    }

    /**
     * Applies some entries and deletes each in the same batch, so that a restart resumes after it. Returns whether the
     * installation has finished.
     */
    private boolean apply(Replacement replacement) {
        Slot slot = replacement.slot;
        List<Entry> entries = next(replacement);
        boolean asPromised = !entries.isEmpty();
        for (Entry entry : entries) {
            asPromised = asPromised && apply(slot, entry.content);
            rows.batch().delete(RowSpace.COPY, slot.number(), entry.key);
            replacement.applied = entry.key;
        }
        if (!asPromised) {
            slot.endReplacing();
            dropRest(slot.number());
        }
        if (slot.isReplaced()) {
            return false;
        }
        rows.putLabel(slot.number(), slot.encodeLabel());
        replacement.done.accept(asPromised);
        ended.run();
        return true;
    }

    private List<Entry> next(Replacement replacement) {
        List<Entry> entries = new ArrayList<>();
        int number = replacement.slot.number();
        try (RowCursor kept = rows.scan(RowSpace.COPY, number, replacement.applied)) {
            int bytes = 0;
            while (bytes < bytesInATurn && kept.next()) {
                entries.add(new Entry(kept.key(), KeptEntry.decode(kept.row())));
                bytes += kept.row().length;
            }
        }
        return entries;
    }

    private boolean apply(Slot slot, KeptEntry entry) {
        ReplicatedRecord record = entry.record();
        if (record != null) {
            AppliedRecord.apply(rows, slot, new Key(slot.number(), record.key()), record, false);
        }
        CopyChunk piece = entry.piece();
        if (piece != null && !writer.apply(slot, entry.term(), piece)) {
            return false;
        }
        if (piece != null && piece.last()) {
            slot.label(entry.term(), piece.position());
        }
        return true;
    }

    private void dropRest(int slot) {
        try (RowCursor kept = rows.scan(RowSpace.COPY, slot, null)) {
            while (kept.next()) {
                rows.batch().delete(RowSpace.COPY, slot, kept.key());
            }
        }
    }
}
