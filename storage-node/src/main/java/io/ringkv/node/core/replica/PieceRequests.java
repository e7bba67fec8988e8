package io.ringkv.node.core.replica;

import io.ringkv.node.core.cluster.InboundPeer;
import io.ringkv.node.core.copy.SyncedRange;
import io.ringkv.node.core.copy.TransferReader;
import io.ringkv.node.core.copy.TransferWriter;
import io.ringkv.node.core.copy.ChunkReader;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotTable;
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
public final class PieceRequests {
    private static final int KEYS_IN_A_TURN = 4_000;

    private record Question(
            InboundPeer from, long sequence, Slot slot, long term, ChunkReader reading) {}

    private final SlotTable slots;
    private final TransferWriter writer;
    private final TransferReader reader;
    private final Fence fence;
    private final Network network;
    private final Deque<Question> open = new ArrayDeque<>();
    /** For each slot, the term of the last primary that started to fetch all of it. */
    private final Map<Integer, Long> begun = new LinkedHashMap<>();

    public PieceRequests(
            SlotTable slots, TransferWriter writer, TransferReader reader, Fence fence, Network network) {
        this.slots = slots;
        this.writer = writer;
        this.reader = reader;
        this.fence = fence;
        this.network = network;
    }

    void ask(InboundPeer from, long sequence, Request request) {
        Slot slot = slots.get((int) request.longOption(Option.SLOT, -1));
        long term = request.longOption(Option.TERM, 0);
        if (!isValid(from, slot, term)) {
            refuse(from, sequence, slot);
            return;
        }
        byte[] after = request.value();
        String newerThan = request.option(Option.VERSION);
        if (after == null && newerThan == null) {
            countIfRepeated(slot, term);
        }
        Version held = newerThan == null ? null : Version.parse(newerThan);
        SyncedRange has = held == null ? null : new SyncedRange(null, held);
        boolean isWhole = after == null && TransferReader.WHOLE.equals(request.option(Option.MODE));
        ChunkReader reading =
                isWhole ? reader.beginWhole(slot, has) : reader.begin(slot, after, has);
        open.add(new Question(from, sequence, slot, term, reading));
    }

    private boolean isValid(InboundPeer from, Slot slot, long term) {
        return fence.isCurrent(from, slot.number(), term) && !slot.doubtful() && !slot.isReplaced();
    }

    /**
     * A primary that restarts its fetch has not reached the slot's digest. Then the digest in memory does not match the
     * rows on disk, and is recomputed.
     */
    private void countIfRepeated(Slot slot, long term) {
        Long before = begun.put(slot.number(), term);
        if (before != null && before == term) {
            writer.recount(slot);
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
        int left = KEYS_IN_A_TURN;
        while (left > 0 && !open.isEmpty()) {
            Question question = open.element();
            left -= question.reading.read(left);
            if (question.reading.done()) {
                open.remove();
                answer(question);
            }
        }
    }

    private void answer(Question question) {
        try (ChunkReader reading = question.reading) {
            if (isValid(question.from, question.slot, question.term)) {
                network.sendReply(
                        question.from.connection(),
                        question.sequence,
                        Reply.ok().withBlock(reading.chunk().encode()));
            } else {
                refuse(question.from, question.sequence, question.slot);
            }
        }
    }

    /** Whether the next turn should start at once. */
    public boolean unfinished() {
        return !open.isEmpty();
    }

    public void disconnected(long connection) {
        open.removeIf(question -> {
            boolean gone = question.from.connection() == connection;
            if (gone) {
                question.reading.close();
            }
            return gone;
        });
    }
}
