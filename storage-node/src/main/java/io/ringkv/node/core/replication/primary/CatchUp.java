package io.ringkv.node.core.replication.primary;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.transfer.ChangedKeys;
import io.ringkv.node.core.storage.transfer.CommonPosition;
import io.ringkv.node.core.storage.transfer.Differences;
import io.ringkv.node.core.storage.transfer.MoveThrottle;
import io.ringkv.node.core.storage.transfer.SyncedRange;
import io.ringkv.node.core.storage.transfer.TransferReader;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Brings followers in sync. It queries a follower's state and then sends what the follower lacks, in the cheapest
 * correct way. An equal digest and position need no message. Equal digests alone need a term bump, which is one message
 * for all slots together. A follower that shares a log position with this node gets only the keys that either has
 * changed since (a partial sync). Any other follower gets the whole slot. The limit on a peer's unacknowledged bytes
 * throttles slot transfers.
 */
public final class CatchUp implements StatsSource {
    private static final long RETRY_NANOS = 100_000_000L;

    private final SlotTable slots;
    private final RoleTable roles;
    private final DurableView views;
    private final TransferReader reader;
    private final TransferQueues transfers;
    private final Differences differences;
    private final ReplyCacheSync replyCacheSync;
    private final DiscardedWrites discardedWrites;
    private final Map<Peer, List<Follower>> termBumps = new LinkedHashMap<>();
    private final FollowersOutOfSync followersOutOfSync = new FollowersOutOfSync();
    private final List<Peer> peersBeingQueried = new ArrayList<>();
    /** A term bump ends an installation: the replica accepts it only with the primary's digest. */
    private final InstallingFollowers installing = new InstallingFollowers(this::bumpTerm);

    private long nextCheckAt;

    public CatchUp(
            SlotTable slots,
            RoleTable roles,
            Rows rows,
            NodeBounds bounds,
            MoveThrottle throttle,
            DurableView views,
            Differences differences,
            ReplyCacheSync replyCacheSync) {
        this.replyCacheSync = replyCacheSync;
        this.differences = differences;
        this.discardedWrites = new DiscardedWrites(differences);
        this.views = views;
        this.slots = slots;
        this.roles = roles;
        this.reader =
                new TransferReader(rows, bounds.transferChunkBytes(), bounds.singleChunkBytes());
        this.transfers = new TransferQueues(bounds, throttle, installing);
    }

    public TransferReader reader() {
        return reader;
    }

    public FollowersOutOfSync followersOutOfSync() {
        return followersOutOfSync;
    }

    @Override
    public Reply addStats(Reply stats) {
        return differences
                .addStats(stats)
                .withItem(StatsSource.count("followers-out", followersOutOfSync.size()))
                .withItem(StatsSource.count("copies-sent", transfers.finished()))
                .withItem(StatsSource.count("copy-bytes-sent", transfers.bytes()));
    }

    /** Decides from the follower's report how to bring it in sync. */
    public void decide(Follower follower, SlotReport report) {
        PrimaryRole role = follower.role();
        Slot slot = role.slot();
        if (!follower.reachable()) {
            follower.outOfSync(0);
            return;
        }
        boolean hasPrefix = report.syncedTerm() == role.term() && !report.transferring();
        if (follower.diverged()) {
            startScan(follower, report, null);
        } else if (hasPrefix && !report.suspect() && matchesPrimary(report, role)) {
            follower.inSyncFrom(follower.peer().nextPosition());
            follower.recordMatch(report.position());
        } else if (!report.transferring() && report.digest() == slot.digest()) {
            bumpTerm(follower);
            follower.markQueried();
        } else if (report.transferring()) {
            startScan(follower, report, report.suspect() ? null : follower.syncedRange());
        } else {
            sendDifference(follower, report);
        }
    }

    private void bumpTerm(Follower follower) {
        termBumps.computeIfAbsent(follower.peer(), p -> new ArrayList<>()).add(follower);
    }

    private void sendDifference(Follower follower, SlotReport report) {
        Slot slot = follower.role().slot();
        CommonPosition common = commonPosition(follower.role(), report);
        if (common == null) {
            startScan(follower, report, null);
            return;
        }
        SyncedRange synced = common.wholeSlot();
        boolean hasPrefix = common.version().sequence() == report.position();
        SyncedRange scannable = hasPrefix && common.isScannable() ? synced : null;
        follower.syncedRange(scannable);
        if (common.version().isNone()) {
            startScan(follower, report, scannable);
        } else if (hasPrefix) {
            startTransfer(follower, report, synced, differences.since(slot, common));
        } else if (report.suspect()) {
            // No node fetches from a suspect store.
            startScan(follower, report, null);
        } else {
            discardedWrites.find(
                    follower,
                    common,
                    keys -> startTransfer(follower, report, keys == null ? null : synced, keys));
        }
    }

    private void startScan(Follower follower, SlotReport report, @Nullable SyncedRange synced) {
        follower.syncedRange(synced);
        startTransfer(follower, report, synced, null);
    }

    private void startTransfer(
            Follower follower,
            SlotReport report,
            @Nullable SyncedRange synced,
            @Nullable ChangedKeys differing) {
        follower.markQueried();
        transfers.add(new SlotTransfer(
                follower, report.syncedTerm(), reader, replyCacheSync, synced, differing));
    }

    /**
     * Whether the replica has the same position and digest. The digest is needed because a disk may have lost a row
     * while its node was down.
     */
    private static boolean matchesPrimary(SlotReport report, PrimaryRole role) {
        return report.position() == role.lastSequence()
                && report.digest() == role.slot().digest();
    }

    /**
     * Returns the position in the replica's synced term up to which its log equals this node's; null if that is unknown.
     * The digest at the end of the transfer detects a wrong position.
     */
    private @Nullable CommonPosition commonPosition(PrimaryRole role, SlotReport report) {
        SlotReport recovered = role.recovered();
        long term = report.syncedTerm();
        if (term == role.term()) {
            return report.position() < role.lastSequence()
                    ? inOwnLog(role, term, report.position())
                    : null;
        }
        if (recovered != null && term == recovered.syncedTerm()) {
            return inOwnLog(role, term, Math.min(report.position(), recovered.position()));
        }
        return differences.inEarlierTerm(role.slot(), new Version(term, report.position()));
    }

    private static CommonPosition inOwnLog(PrimaryRole role, long term, long position) {
        Version version = new Version(term, position);
        return new CommonPosition(
                version, version.compareTo(role.slot().watermarks().purged()) >= 0);
    }

    /** Sends the term bumps, and as many transfer chunks as the peers' limits allow. */
    public void endTurn(long now) {
        termBumps.forEach(this::sendTermBump);
        termBumps.clear();
        discardedWrites.endTurn();
        transfers.endTurn(now);
    }

    /** Takes the next steps for the followers in the consistency group. Some of them wait for the turn's sync. */
    public void advanceGroup(long now) {
        GroupRole group = roles.group();
        if (group != null && group.advance(now, views.view(), replyCacheSync)) {
            recheckSoon();
            queryFollowers(now);
        }
    }

    /** Whether the next event loop turn should start at once, to continue reading a chunk. */
    public boolean hasPendingWork() {
        return transfers.hasPendingWork();
    }

    private void sendTermBump(Peer peer, List<Follower> followers) {
        List<SlotReport> bumped = new ArrayList<>(followers.size());
        List<Follower> notified = new ArrayList<>(followers.size());
        for (Follower follower : followers) {
            PrimaryRole role = follower.role();
            boolean isWaiting =
                    follower.state() == Follower.State.REPORT_REQUESTED || follower.isInstalling();
            if (isWaiting && !role.hasEnded()) {
                Slot slot = role.slot();
                bumped.add(new SlotReport(
                        slot.number(),
                        role.term(),
                        role.lastSequence(),
                        false,
                        false,
                        slot.digest()));
                notified.add(follower);
            }
        }
        if (notified.isEmpty() || !peer.ready()) {
            return;
        }
        peer.flush();
        long position = peer.nextPosition();
        notified.forEach(follower -> follower.inSyncFrom(position));
        replyCacheSync.sendPending();
        byte[] block = SlotReport.encode(bumped);
        peer.streamMessage(
                Request.builder(Verb.SYNC_SLOT).value(block),
                block.length,
                new TermBump(notified, bumped));
    }

    /** A message that advances the synced term of many slots on one peer, whose content already matches. */
    private record TermBump(List<Follower> followers, List<SlotReport> bumped)
            implements Peer.StreamEntry {
        @Override
        public void acknowledged(long streamPosition) {
            for (int i = 0; i < followers.size(); i++) {
                followers.get(i).acknowledged(streamPosition, bumped.get(i).position());
            }
        }
    }

    /** Makes the next tick check the followers, because a change may allow one to catch up. */
    public void recheckSoon() {
        nextCheckAt = 0;
    }

    /** Queries every peer for the state of its out-of-sync slots, with one request for each peer. */
    public void queryFollowers(long now) {
        installing.query(now >= nextCheckAt);
        if (now < nextCheckAt) {
            return;
        }
        nextCheckAt = now + RETRY_NANOS;
        for (Peer peer : followersOutOfSync.peers()) {
            peer.syncs().requestIfNeeded();
            boolean canQuery =
                    peer.ready() && !peer.isDraining() && !peersBeingQueried.contains(peer);
            List<Follower> due = canQuery ? followersOutOfSync.due(peer, now) : List.of();
            if (!due.isEmpty()) {
                queryFollowers(now, peer, due);
            }
        }
    }

    private void queryFollowers(long now, Peer peer, List<Follower> followers) {
        SlotTerms slotTerms = new SlotTerms();
        for (Follower follower : followers) {
            slotTerms.add(follower.role().slot().number(), follower.role().term());
            follower.markQueried();
        }
        peersBeingQueried.add(peer);
        peer.sendRequest(
                Request.builder(Verb.DIGEST).value(slotTerms.encode()).build(),
                new ReportHandler(now, peer, followers));
    }

    private final class ReportHandler implements Peer.ReplyHandler {
        private final long sentAt;
        private final Peer peer;
        private final List<Follower> followers;

        ReportHandler(long sentAt, Peer peer, List<Follower> followers) {
            this.sentAt = sentAt;
            this.peer = peer;
            this.followers = followers;
        }

        @Override
        public void reply(Reply reply) {
            peersBeingQueried.remove(peer);
            byte[] block = reply.block();
            Map<Integer, SlotReport> reports = new LinkedHashMap<>();
            if (reply.isOk() && block != null) {
                SlotReport.decode(block).forEach(report -> reports.put(report.slot(), report));
            }
            for (Follower follower : followers) {
                Slot slot = slots.get(follower.role().slot().number());
                SlotReport report = reports.get(slot.number());
                if (follower.role().hasEnded()
                        || follower.state() != Follower.State.REPORT_REQUESTED) {
                    continue;
                }
                if (report == null) {
                    follower.outOfSync(sentAt + RETRY_NANOS);
                } else {
                    decide(follower, report);
                }
            }
        }

        @Override
        public void lost() {
            peersBeingQueried.remove(peer);
            followers.forEach(follower -> follower.outOfSync(0));
        }
    }
}
