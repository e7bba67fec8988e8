package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.transfer.ChangedKeys;
import io.ringkv.node.core.storage.transfer.ChunkReader;
import io.ringkv.node.core.storage.transfer.StagedTransfers;
import io.ringkv.node.core.storage.transfer.SyncedRange;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.node.core.storage.transfer.TransferReader;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * One transfer of a slot from its primary to one follower, sent in chunks on the replication stream. New records of the
 * slot follow on the same stream, so the follower is in sync once it has applied the last chunk. If
 * it stages the chunks, it is in sync only once it has installed them.
 */
final class SlotTransfer {
    private final Follower follower;
    private final TransferReader reader;
    private final ReplyCacheSync replyCacheSync;
    private final long syncedTerm;
    private final @Nullable SyncedRange synced;
    private final @Nullable ChangedKeys differing;
    private byte @Nullable [] after;
    private @Nullable ChunkReader chunkReader;
    private boolean isStaged;
    private boolean started;
    private boolean sent;

    /**
     * @param syncedTerm the last term in which the follower was in sync
     * @param synced the range that the follower already has; null to send everything
     * @param differing the keys to send, which this object closes; null to find them by a scan
     */
    SlotTransfer(
            Follower follower,
            long syncedTerm,
            TransferReader reader,
            ReplyCacheSync replyCacheSync,
            @Nullable SyncedRange synced,
            @Nullable ChangedKeys differing) {
        this.differing = differing;
        this.syncedTerm = syncedTerm;
        this.follower = follower;
        this.reader = reader;
        this.replyCacheSync = replyCacheSync;
        this.synced = synced;
    }

    Follower follower() {
        return follower;
    }

    /**
     * Whether the transfer is useless now. The role may have ended, the connection may be broken, the follower may have
     * refused a chunk and need a new transfer, or it may need the whole slot.
     */
    boolean isObsolete() {
        boolean needsWholeSlot = follower.diverged() && synced != null;
        boolean waiting = !started && follower.state() == Follower.State.REPORT_REQUESTED;
        boolean sending = follower.state() == Follower.State.COPYING && follower.transfer() == this;
        return follower.role().hasEnded() || needsWholeSlot || !(waiting || sending);
    }

    /** Whether the last chunk was sent. */
    boolean isSent() {
        return sent;
    }

    /** Continues to read the next chunk, as {@link ChunkReader#read} does. */
    int read(int stepsMax) {
        ChunkReader current = chunkReader;
        if (current == null) {
            current = begin().restrictedTo(differing);
            chunkReader = current;
        }
        return current.read(stepsMax);
    }

    private ChunkReader begin() {
        Slot slot = follower.role().slot();
        if (after == null) {
            isStaged = !mayApplyPartially();
        }
        if (!isStaged) {
            return reader.begin(slot, after, synced);
        }
        SyncedRange tail = synced == null || synced.through() == null ? synced : null;
        if (after != null) {
            return reader.begin(slot, after, tail);
        }
        return reader.beginSingleChunk(slot, tail);
    }

    boolean isChunkReady() {
        return chunkReader != null && chunkReader.done();
    }

    /** Call this once the transfer is sent or obsolete. */
    void close() {
        discardChunk();
        if (differing != null) {
            differing.close();
        }
    }

    private void discardChunk() {
        if (chunkReader != null) {
            chunkReader.close();
            chunkReader = null;
        }
    }

    /** Sends the chunk that was read and returns its size. */
    int sendNext() {
        PrimaryRole role = follower.role();
        Peer peer = follower.peer();
        TransferChunk chunk = Objects.requireNonNull(chunkReader).chunk();
        discardChunk();
        if (chunk.first()) {
            peer.flush();
            follower.startTransferAt(peer.nextPosition(), this);
            started = true;
        }
        byte[] block = chunk.encode();
        Request.Builder request = Request.builder(Verb.SYNC_SLOT)
                .option(Option.SLOT, role.slot().number())
                .option(Option.TERM, role.term())
                .value(block);
        isStaged = isStaged && !(chunk.first() && chunk.last());
        if (isStaged) {
            request.option(Option.MODE, StagedTransfers.MODE);
        }
        sent = chunk.last();
        if (sent && !isStaged) {
            follower.inSyncFrom(peer.nextPosition());
            replyCacheSync.sendPending();
        }
        peer.streamMessage(
                request, block.length, new SentChunk(this, role.lastSequence(), chunk.through()));
        after = chunk.through();
        return block.length;
    }

    /**
     * Whether the follower may apply the chunks one by one, and so temporarily have only a part of a multi-key
     * operation (rule G3). No term recovery may choose that state: a majority of the other voters must have this term
     * on their disks, and the follower must not.
     */
    private boolean mayApplyPartially() {
        PrimaryRole role = follower.role();
        if (!follower.isVoter() || !role.rules().isEnabled(Rule.G3)) {
            return true;
        }
        int onDisk = role.isOnDisk() ? 1 : 0;
        for (Follower other : role.followers()) {
            onDisk += other != follower && other.hasTermOnDisk() ? 1 : 0;
        }
        return syncedTerm < role.term() && onDisk >= role.majority();
    }

    /**
     * Records that the follower has the slot through this key. If the transfer is interrupted, the next one resumes
     * there.
     */
    private void acknowledged(byte[] through, long sequence) {
        boolean sendsAllKeys = synced == null
                || !synced.continuesAfter(through)
                || differing != null && differing.needsAllKeys();
        if (!isObsolete() && !isStaged && sendsAllKeys) {
            follower.syncedRange(
                    new SyncedRange(through, new Version(follower.role().term(), sequence)));
        }
    }

    /**
     * One chunk on the stream. Only the last chunk has no end key, and only its acknowledgement makes the follower
     * count for quorums.
     */
    private record SentChunk(SlotTransfer transfer, long sequence, byte @Nullable [] through)
            implements Peer.StreamEntry {
        @Override
        public void acknowledged(long streamPosition) {
            if (through == null) {
                transfer.follower.acknowledged(streamPosition, sequence);
            } else {
                transfer.acknowledged(through, sequence);
            }
        }

        @Override
        public boolean isTransferChunk() {
            return true;
        }
    }
}
