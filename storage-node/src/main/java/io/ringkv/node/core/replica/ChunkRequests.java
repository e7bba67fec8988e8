package io.ringkv.node.core.replica;

import io.ringkv.node.core.cluster.InboundPeer;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotTable;
import io.ringkv.node.core.transfer.ChunkReader;
import io.ringkv.node.core.transfer.SyncedRange;
import io.ringkv.node.core.transfer.TransferReader;
import io.ringkv.node.core.transfer.TransferWriter;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Network;
import io.ringkv.protocol.record.Version;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Handles {@code FETCH_SLOT}: sends a chunk of a slot to a new primary that recovers its state from this replica. If
 * the request names a version, only newer keys are sent. All requests share a budget of keys in each event loop turn.
 */
public final class ChunkRequests {
    private static final int KEYS_PER_TURN = 1_000;

    private record PendingFetch(
            InboundPeer from, long sequence, Slot slot, long term, ChunkReader chunkReader) {}

    private final SlotTable slots;
    private final TransferWriter writer;
    private final TransferReader reader;
    private final Fence fence;
    private final Network network;
    private final Deque<PendingFetch> pending = new ArrayDeque<>();
    /** For each slot, the term of the last primary that started to fetch all of it. */
    private final Map<Integer, Long> fullFetchTerms = new LinkedHashMap<>();

    public ChunkRequests(
            SlotTable slots,
            TransferWriter writer,
            TransferReader reader,
            Fence fence,
            Network network) {
        this.slots = slots;
        this.writer = writer;
        this.reader = reader;
        this.fence = fence;
        this.network = network;
    }

    void handle(InboundPeer from, long sequence, Request request) {
        Slot slot = slots.get((int) request.longOption(Option.SLOT, -1));
        long term = request.longOption(Option.TERM, 0);
        if (!isValid(from, slot, term)) {
            refuse(from, sequence, slot);
            return;
        }
        byte[] after = request.value();
        String newerThan = request.option(Option.VERSION);
        if (after == null && newerThan == null) {
            recountIfRetried(slot, term);
        }
        Version newerThanVersion = newerThan == null ? null : Version.parse(newerThan);
        SyncedRange synced =
                newerThanVersion == null ? null : new SyncedRange(null, newerThanVersion);
        boolean isSingleChunk =
                after == null && TransferReader.SINGLE_CHUNK.equals(request.option(Option.MODE));
        writer.recounts().afterwards(slot, () -> {
            ChunkReader chunkReader = isSingleChunk
                    ? reader.beginSingleChunk(slot, synced)
                    : reader.begin(slot, after, synced);
            pending.add(new PendingFetch(from, sequence, slot, term, chunkReader));
        });
    }

    private boolean isValid(InboundPeer from, Slot slot, long term) {
        return fence.isCurrent(from, slot.number(), term)
                && !slot.suspect()
                && !slot.isInstalling();
    }

    /**
     * A primary that restarts its fetch has not reached the slot's digest. Then the digest in memory does not match the
     * rows on disk, and is recomputed.
     */
    private void recountIfRetried(Slot slot, long term) {
        Long before = fullFetchTerms.put(slot.number(), term);
        if (before != null && before == term) {
            writer.recounts().start(slot);
        }
    }

    private void refuse(InboundPeer from, long sequence, Slot slot) {
        network.sendReply(
                from.connection(),
                sequence,
                Reply.error(
                        ErrorCode.STALE_EPOCH,
                        "this replica has no valid copy of slot " + slot.number()
                                + " in that term"));
    }

    public void endTurn() {
        int keyBudget = KEYS_PER_TURN;
        while (keyBudget > 0 && !pending.isEmpty()) {
            PendingFetch fetch = pending.element();
            keyBudget -= fetch.chunkReader.read(keyBudget);
            if (fetch.chunkReader.done()) {
                pending.remove();
                sendChunk(fetch);
            }
        }
    }

    private void sendChunk(PendingFetch fetch) {
        try (ChunkReader chunkReader = fetch.chunkReader) {
            if (isValid(fetch.from, fetch.slot, fetch.term)) {
                network.sendReply(
                        fetch.from.connection(),
                        fetch.sequence,
                        Reply.ok().withBlock(chunkReader.chunk().encode()));
            } else {
                refuse(fetch.from, fetch.sequence, fetch.slot);
            }
        }
    }

    /** Whether the next turn should start at once. */
    public boolean hasPendingWork() {
        return !pending.isEmpty();
    }

    public void disconnected(long connection) {
        pending.removeIf(fetch -> {
            boolean closed = fetch.from.connection() == connection;
            if (closed) {
                fetch.chunkReader.close();
            }
            return closed;
        });
    }
}
