package io.ringkv.node.core.service.scan;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.protocol.Reply;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A primary's part of {@code WAIT_SYNC}: it syncs its own disk and those of its followers, and counts them. */
final class SyncWaits {
    static final String LOCAL_FIELD = "local";
    static final String REPLICAS_FIELD = "replicas";

    /** Between nodes: 1 if all followers of each slot have the writes, even if their stores are in memory; otherwise 0. */
    static final String COMPLETE_FIELD = "complete";

    /** The number of replicas that asks for {@link #COMPLETE_FIELD}. Replica sets differ in size while that size is changed. */
    static final long ALL_REPLICAS = Integer.MAX_VALUE;

    /** A sync that was requested from one run of a peer's process. */
    private record Sync(long incarnation, long requestedBefore) {
        boolean isDone(Peer peer) {
            return peer.incarnation() == incarnation
                    && peer.syncs().hasSyncedSince(requestedBefore);
        }
    }

    private final class Wait {
        final List<PrimaryRole> roles;
        final long replicasWanted;
        final long deadline;
        final Consumer<Reply> onReply;
        final Map<Peer, Sync> syncs = new LinkedHashMap<>();

        /** What each follower still had to acknowledge at the start. The others had everything. */
        final Map<Follower, Long> lagging = new LinkedHashMap<>();

        boolean isOnOwnDisk;
        long pendingAtLastCount = -1;

        Wait(List<PrimaryRole> roles, long replicasWanted, long deadline, Consumer<Reply> onReply) {
            this.roles = roles;
            this.replicasWanted = replicasWanted;
            this.deadline = deadline;
            this.onReply = onReply;
        }

        void include(PrimaryRole role, Follower follower) {
            Peer peer = follower.peer();
            if (!follower.isVoter() || !peer.ready()) {
                return;
            }
            syncs.computeIfAbsent(
                    peer, any -> new Sync(peer.incarnation(), peer.syncs().syncsRequested()));
            if (follower.syncPeriod() == 0) {
                lagging.put(follower, Long.MAX_VALUE);
            } else if (follower.matchSequence() < role.lastSequence()) {
                lagging.put(follower, role.lastSequence());
            }
        }

        boolean isOnDiskOf(Follower follower) {
            Sync sync = syncs.get(follower.peer());
            return sync != null
                    && sync.isDone(follower.peer())
                    && follower.isVoter()
                    && follower.matchSequence() >= lagging.getOrDefault(follower, 0L);
        }

        /** Returns the number of followers that have synced, in the slot with the fewest. */
        long replicas() {
            long fewest = Long.MAX_VALUE;
            for (PrimaryRole role : roles) {
                int count = 0;
                for (Follower follower : role.followers()) {
                    count += isOnDiskOf(follower) ? 1 : 0;
                }
                fewest = Math.min(fewest, count);
            }
            return fewest;
        }

        boolean isComplete() {
            return roles.stream()
                    .flatMap(role -> role.followers().stream())
                    .filter(Follower::isVoter)
                    .allMatch(this::isOnDiskOf);
        }

        /** Returns whether it has replied. It does not wait for a replica that is down or out of sync. */
        boolean tryReply(long now) {
            long pending = syncs.entrySet().stream()
                    .filter(sync -> sync.getKey().ready() && !sync.getValue().isDone(sync.getKey()))
                    .count();
            boolean isLate = now >= deadline;
            if (!isLate && (!isOnOwnDisk || pending == pendingAtLastCount)) {
                return false;
            }
            pendingAtLastCount = pending;
            long replicas = replicas();
            boolean isOver = isLate || pending == 0 || replicas >= replicasWanted;
            if (isOver) {
                Reply counts = isInMemory ? reply(0, 0) : reply(isOnOwnDisk ? 1 : 0, replicas);
                onReply.accept(
                        replicasWanted == ALL_REPLICAS
                                ? counts.with(COMPLETE_FIELD, isComplete() ? 1 : 0)
                                : counts);
            }
            return isOver;
        }
    }

    private final DurableEffects effects;
    private final Peers peers;
    private final boolean isInMemory;
    private final List<Wait> waits = new ArrayList<>();
    private boolean needsTurn;

    SyncWaits(DurableEffects effects, Peers peers, boolean isInMemory) {
        this.effects = effects;
        this.peers = peers;
        this.isInMemory = isInMemory;
    }

    static Reply reply(long local, long replicas) {
        return Reply.ok().with(LOCAL_FIELD, local).with(REPLICAS_FIELD, replicas);
    }

    void add(List<PrimaryRole> roles, long replicasWanted, long deadline, Consumer<Reply> onReply) {

        if (isInMemory && replicasWanted != ALL_REPLICAS) {
            onReply.accept(reply(0, 0));
            return;
        }
        Wait wait = new Wait(List.copyOf(roles), replicasWanted, deadline, onReply);
        roles.forEach(role -> role.followers().forEach(follower -> wait.include(role, follower)));
        wait.syncs.keySet().forEach(peer -> peer.syncs().markNeeded());
        effects.afterSync(() -> wait.isOnOwnDisk = true);
        waits.add(wait);
        needsTurn = true;
    }

    /** Whether a sync of this node's disk waits for the end of another turn. */
    boolean hasPendingWork() {
        return needsTurn;
    }

    void beginTurnEnd() {
        needsTurn = false;
    }

    /** Call this method after the turn's records have been sent, so that the requests for syncs follow them. */
    void endTurn(long now) {
        if (!waits.isEmpty()) {
            peers.all().forEach(peer -> peer.syncs().requestIfNeeded());
            waits.removeIf(wait -> wait.tryReply(now));
        }
    }
}
