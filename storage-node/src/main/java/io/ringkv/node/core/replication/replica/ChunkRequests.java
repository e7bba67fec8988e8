package io.ringkv.node.core.replication.replica;

import io.ringkv.model.actor.Network;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.transfer.ChangedKeys;
import io.ringkv.node.core.storage.transfer.ChunkReader;
import io.ringkv.node.core.storage.transfer.CommonPosition;
import io.ringkv.node.core.storage.transfer.Differences;
import io.ringkv.node.core.storage.transfer.SyncedRange;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.node.core.storage.transfer.TransferReader;
import io.ringkv.node.core.storage.transfer.TransferWriter;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Handles {@code FETCH_SLOT}: sends a chunk of a slot to a new primary that recovers its state from this replica. If
 * the request names a version, only keys that have changed since then are sent.
 * All requests share a budget of keys in each event loop turn.
 */
public final class ChunkRequests {
    private static final int KEYS_PER_TURN = 1_000;

    /** What all requests of one fetch have in common. */
    private record Fetch(
            InboundPeer from,
            Slot slot,
            long term,
            @Nullable Version newerThan) {}

    private record PendingChunk(
            Fetch fetch,
            long sequence,
            ChunkReader reader,
            @Nullable ChangedKeys differing) {
        void close() {
            reader.close();
            if (differing != null) {
                differing.close();
            }
        }
    }

    /** The keys that a fetch has yet to request. */
    private record Remainder(byte[] after, ChangedKeys differing) {}

    private final SlotTable slots;
    private final TransferWriter writer;
    private final TransferReader reader;
    private final Differences differences;
    private final Fence fence;
    private final GroupReplica group;
    private final Network network;
    private final Deque<PendingChunk> pending = new ArrayDeque<>();
    private final Map<Fetch, Remainder> remainders = new LinkedHashMap<>();
    private final Consumer<SlotScan> onDamage;
    private boolean isDamaged;

    /** @param onDamage stops the node */
    public ChunkRequests(
            SlotTable slots,
            TransferWriter writer,
            TransferReader reader,
            Differences differences,
            Fence fence,
            GroupReplica group,
            Network network,
            Consumer<SlotScan> onDamage) {
        this.onDamage = onDamage;
        this.slots = slots;
        this.writer = writer;
        this.reader = reader;
        this.differences = differences;
        this.fence = fence;
        this.group = group;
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
            verify(slot);
        }
        Fetch fetch =
                new Fetch(from, slot, term, newerThan == null ? null : Version.parse(newerThan));
        boolean isSingleChunk =
                after == null && TransferReader.SINGLE_CHUNK.equals(request.option(Option.MODE));
        writer.recounts().afterwards(slot, () -> begin(fetch, sequence, after, isSingleChunk));
    }

    private void begin(Fetch fetch, long sequence, byte @Nullable [] after, boolean isSingleChunk) {
        ChangedKeys differing = after == null ? changedKeys(fetch) : takeRemainder(fetch, after);
        Version newerThan = fetch.newerThan;
        boolean isScannable = newerThan != null
                && (newerThan.isNone() || newerThan.term() == fetch.slot.syncedTerm());
        SyncedRange synced = newerThan != null && (isScannable || differing != null)
                ? new SyncedRange(null, newerThan)
                : null;
        ChunkReader chunkReader = isSingleChunk
                ? reader.beginSingleChunk(fetch.slot, synced)
                : reader.begin(fetch.slot, after, synced);
        pending.add(
                new PendingChunk(fetch, sequence, chunkReader.restrictedTo(differing), differing));
    }

    /** Returns null if the log tail is of no use for this fetch. */
    private @Nullable ChangedKeys changedKeys(Fetch fetch) {
        Version reached = fetch.newerThan;
        if (reached == null || reached.isNone()) {
            return null;
        }
        CommonPosition common = reached.term() == fetch.slot.syncedTerm()
                ? new CommonPosition(reached, true)
                : differences.inEarlierTerm(fetch.slot, reached);
        return common != null && common.version().equals(reached)
                ? differences.since(fetch.slot, common)
                : null;
    }

    private @Nullable ChangedKeys takeRemainder(Fetch fetch, byte[] after) {
        Remainder remainder = remainders.get(fetch);
        if (remainder == null || !Arrays.equals(remainder.after, after)) {
            return null;
        }
        remainders.remove(fetch);
        return remainder.differing;
    }

    private void dropRemainders(Predicate<Fetch> isOver) {
        remainders.entrySet().removeIf(entry -> {
            boolean drops = isOver.test(entry.getKey());
            if (drops) {
                entry.getValue().differing.close();
            }
            return drops;
        });
    }

    private boolean isValid(InboundPeer from, Slot slot, long term) {
        return !isDamaged
                && fence.isCurrent(from, slot.number(), term)
                && (!slot.suspect() || group.isCompleteIn(slot.number()))
                && !slot.isInstalling();
    }

    /**
     * A fetch of a whole slot replaces the primary's rows, so it must not come from a disk that has lost one. Only a partly
     * applied transfer may leave a wrong digest, which is then corrected.
     */
    private void verify(Slot slot) {
        if (slot.transferring() || writer.recounts().isRunning(slot)) {
            writer.recounts().start(slot);
        } else {
            writer.recounts().verify(slot, scan -> {
                isDamaged = true;
                onDamage.accept(scan);
            });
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
        if (!remainders.isEmpty()) {
            // A primary that abandons a fetch goes on to bring this replica in sync, or loses its
            // term.
            dropRemainders(fetch -> !isValid(fetch.from, fetch.slot, fetch.term)
                    || fetch.slot.syncedTerm() == fetch.term);
        }
        int keyBudget = KEYS_PER_TURN;
        while (keyBudget > 0 && !pending.isEmpty()) {
            PendingChunk next = pending.element();
            keyBudget -= next.reader.read(keyBudget);
            if (next.reader.done()) {
                pending.remove();
                send(next);
            }
        }
    }

    private void send(PendingChunk read) {
        Fetch fetch = read.fetch;
        if (!isValid(fetch.from, fetch.slot, fetch.term)) {
            read.close();
            refuse(fetch.from, read.sequence, fetch.slot);
            return;
        }
        TransferChunk chunk = read.reader.chunk();
        byte[] through = chunk.through();
        if (through == null || read.differing == null) {
            read.close();
        } else {
            read.reader.close();
            dropRemainders(fetch::equals);
            remainders.put(fetch, new Remainder(through, read.differing));
        }
        network.sendReply(
                fetch.from.connection(), read.sequence, Reply.ok().withBlock(chunk.encode()));
    }

    /** Whether the next turn should start at once. */
    public boolean hasPendingWork() {
        return !pending.isEmpty();
    }

    public void disconnected(long connection) {
        dropRemainders(fetch -> fetch.from.connection() == connection);
        pending.removeIf(chunk -> {
            boolean closed = chunk.fetch.from.connection() == connection;
            if (closed) {
                chunk.close();
            }
            return closed;
        });
    }
}
