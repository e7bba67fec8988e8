package io.ringkv.node.core.primary;

import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.copy.SyncedRange;
import io.ringkv.node.core.copy.TransferReader;
import io.ringkv.node.core.copy.MoveThrottle;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotReport;
import io.ringkv.node.core.slot.SlotTable;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotTerms;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Brings followers in sync. It queries a follower's state and then sends what the follower lacks, in the cheapest
 * correct way. An equal digest and position need no message. Equal digests alone need a term bump, which is one message
 * for all slots together. A follower with a prefix of this term, or of the state with which the term started, gets only
 * the tail. Any other follower gets the whole slot. The limit on a peer's unacknowledged bytes throttles slot
 * transfers.
 */
public final class CatchUp implements StatsSource {
    private static final long RETRY_NANOS = 100_000_000L;

    private final SlotTable slots;
    private final TransferReader reader;
    private final Copies copies;
    private final Map<Peer, List<Follower>> raises = new LinkedHashMap<>();
    private final FollowersOutOfSync followersOutOfSync = new FollowersOutOfSync();
    private final List<Peer> asking = new ArrayList<>();
    private long lookAt;

    public CatchUp(SlotTable slots, Rows rows, NodeBounds bounds, MoveThrottle pace) {
        this.slots = slots;
        this.reader = new TransferReader(rows, bounds.transferChunkBytes(), bounds.singleChunkBytes());
        this.copies = new Copies(bounds, pace);
    }

    public TransferReader reader() {
        return reader;
    }

    public FollowersOutOfSync followersOutOfSync() {
        return followersOutOfSync;
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("followers-out", followersOutOfSync.size()))
                .withItem(StatsSource.count("copies-sent", copies.finished()))
                .withItem(StatsSource.count("copy-bytes-sent", copies.bytes()));
    }

    /** Decides from the follower's report how to bring it in sync. */
    public void decide(Follower follower, SlotReport report) {
        PrimaryRole role = follower.role();
        Slot slot = role.slot();
        if (!follower.reachable()) {
            follower.out(0);
            return;
        }
        boolean prefix = report.syncedTerm() == role.term() && !report.copying();
        if (follower.differs()) {
            copy(follower, report, null);
        } else if (prefix && !report.doubtful() && isAsHere(report, role)) {
            follower.inSyncFrom(follower.peer().nextPosition());
            follower.held(report.position());
        } else if (!report.copying() && report.digest() == slot.digest()) {
            raises.computeIfAbsent(follower.peer(), p -> new ArrayList<>()).add(follower);
            follower.asked();
        } else {
            copy(follower, report, copiedPart(follower, report));
        }
    }

    private void copy(Follower follower, SlotReport report, @Nullable SyncedRange has) {
        follower.copied(has);
        follower.asked();
        copies.add(new SlotCopy(follower, report.syncedTerm(), reader, has));
    }

    private static @Nullable SyncedRange copiedPart(Follower follower, SlotReport report) {
        Version shared = sharedThrough(follower.role(), report);
        if (shared != null) {
            return new SyncedRange(null, shared);
        }
        return report.copying() && !report.doubtful() ? follower.copied() : null;
    }

    /**
     * Whether the replica has the same position and digest. The digest is needed because a disk may have lost a row
     * while its node was down.
     */
    private static boolean isAsHere(SlotReport report, PrimaryRole role) {
        return report.position() == role.lastSequence()
                && report.digest() == role.slot().digest();
    }

    /**
     * Returns the version up to which the replica's log equals this node's, and beyond which it has nothing. The
     * version belongs to this term, or to the term from which this one was recovered. Returns null if it is unknown, or
     * if tombstones above it have been purged. The digest at the end of the transfer detects a wrong version.
     */
    private static @Nullable Version sharedThrough(PrimaryRole role, SlotReport report) {
        SlotReport began = role.recovered();
        boolean ofThisTerm =
                report.syncedTerm() == role.term() && report.position() < role.lastSequence();
        boolean ofItsBeginning = began != null
                && report.syncedTerm() == began.syncedTerm()
                && report.position() <= began.position();
        Version reached = new Version(report.syncedTerm(), report.position());
        boolean hasTombstones = reached.compareTo(role.slot().marks().purged()) >= 0;
        return !report.copying() && hasTombstones && (ofThisTerm || ofItsBeginning)
                ? reached
                : null;
    }

    /** Sends the term bumps, and as many transfer chunks as the peers' limits allow. */
    public void endTurn(long now) {
        raises.forEach(CatchUp::raise);
        raises.clear();
        copies.endTurn(now);
    }

    /** Whether the next event loop turn should start at once, to continue reading a chunk. */
    public boolean unfinished() {
        return copies.unfinished();
    }

    private static void raise(Peer peer, List<Follower> followers) {
        List<SlotReport> raised = new ArrayList<>(followers.size());
        List<Follower> told = new ArrayList<>(followers.size());
        for (Follower follower : followers) {
            PrimaryRole role = follower.role();
            if (follower.state() == Follower.State.ASKED && !role.isOver()) {
                Slot slot = role.slot();
                raised.add(new SlotReport(
                        slot.number(),
                        role.term(),
                        role.lastSequence(),
                        false,
                        false,
                        slot.digest()));
                told.add(follower);
            }
        }
        if (told.isEmpty() || !peer.ready()) {
            return;
        }
        peer.flush();
        long position = peer.nextPosition();
        told.forEach(follower -> follower.inSyncFrom(position));
        byte[] block = SlotReport.encode(raised);
        peer.streamMessage(
                Request.builder(Verb.SYNC_SLOT).value(block),
                block.length,
                new Raise(told, raised));
    }

    /** A message that advances the synced term of many slots on one peer, whose content already matches. */
    private record Raise(List<Follower> followers, List<SlotReport> raised)
            implements Peer.StreamEntry {
        @Override
        public void acknowledged(long streamPosition) {
            for (int i = 0; i < followers.size(); i++) {
                followers.get(i).acknowledged(streamPosition, raised.get(i).position());
            }
        }
    }

    /** Makes the next tick check the followers, because a change may allow one to catch up. */
    public void lookSoon() {
        lookAt = 0;
    }

    /** Queries every peer for the state of its out-of-sync slots, with one request for each peer. */
    public void ask(long now) {
        if (now < lookAt) {
            return;
        }
        lookAt = now + RETRY_NANOS;
        for (Peer peer : followersOutOfSync.peers()) {
            peer.syncs().requestIfNeeded();
            boolean canBeAsked = peer.ready() && !asking.contains(peer);
            List<Follower> due = canBeAsked ? followersOutOfSync.due(peer, now) : List.of();
            if (!due.isEmpty()) {
                ask(now, peer, due);
            }
        }
    }

    private void ask(long now, Peer peer, List<Follower> followers) {
        SlotTerms question = new SlotTerms();
        for (Follower follower : followers) {
            question.add(follower.role().slot().number(), follower.role().term());
            follower.asked();
        }
        asking.add(peer);
        peer.sendRequest(
                Request.builder(Verb.DIGEST).value(question.encode()).build(),
                new Reports(now, peer, followers));
    }

    private final class Reports implements Peer.ReplyHandler {
        private final long askedAt;
        private final Peer peer;
        private final List<Follower> followers;

        Reports(long askedAt, Peer peer, List<Follower> followers) {
            this.askedAt = askedAt;
            this.peer = peer;
            this.followers = followers;
        }

        @Override
        public void reply(Reply reply) {
            asking.remove(peer);
            byte[] block = reply.block();
            Map<Integer, SlotReport> reports = new LinkedHashMap<>();
            if (reply.isOk() && block != null) {
                SlotReport.decode(block).forEach(report -> reports.put(report.slot(), report));
            }
            for (Follower follower : followers) {
                Slot slot = slots.get(follower.role().slot().number());
                SlotReport report = reports.get(slot.number());
                if (follower.role().isOver() || follower.state() != Follower.State.ASKED) {
                    continue;
                }
                if (report == null) {
                    follower.out(askedAt + RETRY_NANOS);
                } else {
                    decide(follower, report);
                }
            }
        }

        @Override
        public void lost() {
            asking.remove(peer);
            followers.forEach(follower -> follower.out(0));
        }
    }
}
