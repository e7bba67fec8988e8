package io.ringkv.node.core.service.blocking;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.RetryQueue;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.settings.Settings;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.serving.DataRequests;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.OwnRequestIds;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.port.Journal;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The clients of this node that wait in a blocking command. A wait is not stored anywhere else and is no request in flight,
 * so it delays neither a failover nor a move: the node just tries again (rule K2).
 */
public final class BlockedClients implements Peers.Listener, StatsSource {
    private static final int ATTEMPTS_PER_TURN = 256;
    private static final Reply INPUT_ENDED = Reply.error(
            ErrorCode.COMMAND_FAILED,
            "ERR the wait was cancelled, because the connection is closing; nothing was taken. Keep it open until the reply");

    /** The cache of a client that tracks the keys of its blocking read. */
    public interface Cache {
        void beforeRead(List<byte[]> keys);

        void afterReply();
    }

    private final NodeConfig config;
    private final Reservation memory;
    private final Network network;
    private final DurableView views;
    private final Peers peers;
    private final DataRequests data;
    private final WaitQueues localQueues;
    private final Journal journal;
    private final OwnRequestIds popIds;
    private final LastCommits commits;
    private final NavigableMap<Long, Waiter> byId = new TreeMap<>();
    private final Map<Long, Waiter> byConnection = new LinkedHashMap<>();
    private final NavigableSet<Waiter> byDeadline =
            new TreeSet<>(Comparator.<Waiter>comparingLong(waiter -> waiter.deadline)
                    .thenComparingLong(waiter -> waiter.id));
    private final Set<Waiter> sleeping = new LinkedHashSet<>();

    /** All other waiters. A failed attempt is retried at the next tick. */
    private final RetryQueue<Waiter> attempts = new RetryQueue<>();

    /** The number of clients that wait in {@code XREADGROUP}, by stream. */
    private final Map<Key, Integer> groupReaders = new LinkedHashMap<>();

    private long nextId = 1;

    private long now;
    private boolean isStrict;

    public BlockedClients(
            NodeConfig config,
            NodePorts ports,
            ClusterLinks cluster,
            DataRequests data,
            WaitQueues localQueues,
            OwnRequestIds popIds,
            LastCommits commits) {
        this.peers = cluster.peers();
        this.views = cluster.views();
        this.commits = commits;
        this.config = config;
        this.network = ports.network();
        this.memory = ports.memory().reservation(Purpose.BLOCKED_CLIENTS);
        this.data = data;
        this.localQueues = localQueues;
        this.journal = ports.journal();
        this.popIds = popIds;
    }

    public void use(Settings settings) {
        isStrict = settings.isStrict();
    }

    public void add(
            long at,
            long connection,
            long sequence,
            CommandAction command,
            Route route,
            @Nullable Cache cache) {
        long size = Waiter.bytesOf(command.args());
        // The primary, which may be this node, needs as much again.
        if (!memory.fits(2 * size)) {
            network.sendReply(connection, sequence, memory.refuse());
            return;
        }
        Waiter waiter;
        try {
            waiter = new Waiter(
                    nextId,
                    at,
                    connection,
                    sequence,
                    command,
                    route,
                    memory,
                    commits,
                    isStrict,
                    views.hasConsistencyGroup());
        } catch (RespException e) {
            network.sendReply(
                    connection, sequence, Reply.error(ErrorCode.COMMAND_FAILED, e.error()));
            return;
        }
        waiter.cache = cache;
        nextId += command.keyCount();
        memory.add(size);
        byId.put(waiter.id, waiter);
        byConnection.put(connection, waiter);
        byDeadline.add(waiter);
        attempts.add(waiter);
        countGroupReader(waiter, 1);
    }

    private void countGroupReader(Waiter waiter, int change) {
        Args args = waiter.args;
        if (args.name().equals("xreadgroup")) {
            for (byte[] name : args.keys()) {
                groupReaders.merge(
                        new Key(Slots.of(waiter.route.database(), name), name),
                        change,
                        (count, more) -> count + more == 0 ? null : count + more);
            }
        }
    }

    /** Ends the wait of a client that is gone, or is about to be disconnected. */
    public void cancel(long connection) {
        Waiter waiter = byConnection.get(connection);
        if (waiter != null) {
            waiter.cancel(INPUT_ENDED, config.rules().isEnabled(Rule.K4));
            resume(waiter);
        }
    }

    /** Serves {@code CLIENT UNBLOCK}. Returns false if the client does not wait. */
    public boolean unblock(long connection, boolean withError) {
        Waiter waiter = byConnection.get(connection);
        if (waiter != null) {
            waiter.cancel(
                    withError
                            ? Reply.error(
                                    ErrorCode.COMMAND_FAILED,
                                    "UNBLOCKED client unblocked via CLIENT UNBLOCK")
                            : waiter.nil(),
                    false);
            resume(waiter);
        }
        return waiter != null;
    }

    /** @param primary null for this node */
    public void wake(Push push, @Nullable Peer primary) {
        long id = push.longField("id", 0);
        Map.Entry<Long, Waiter> first = byId.floorEntry(id);
        if (first != null && id < first.getKey() + first.getValue().parts.size()) {
            commits.learn(first.getValue().parts.get((int) (id - first.getKey())).slot, push);
            first.getValue().wake();
            resume(first.getValue());
        } else if (primary != null) {
            primary.sendOneWay(cancelRequest(id));
        }
    }

    private void resume(Waiter waiter) {
        if (sleeping.remove(waiter)) {
            attempts.add(waiter);
        }
    }

    @Override
    public void opened(long at, Peer peer) {
        // Attempts that wait for this peer are held like all requests.
    }

    /** The peer may have been a primary. And if this node is cut off, its own keys get no more elements. */
    @Override
    public void lost(long at, Peer peer) {
        if (config.rules().isEnabled(Rule.K2)) {
            for (Waiter waiter : byId.values()) {
                waiter.wake();
                resume(waiter);
            }
        }
    }

    public void tick(long at) {
        attempts.retryFailed();
        while (!byDeadline.isEmpty() && byDeadline.first().deadline <= at) {
            Waiter waiter = byDeadline.first();
            byDeadline.remove(waiter);
            waiter.timeOut();
            resume(waiter);
        }
    }

    public boolean hasPendingWork() {
        return attempts.nextUnsent() != null;
    }

    /** Sends the next attempts. Replies only queue them, because they arrive in the middle of other work. */
    public void attempt(long at) {
        now = at;
        for (int left = Math.min(attempts.unsentCount(), ATTEMPTS_PER_TURN); left > 0; left--) {
            Waiter waiter = Objects.requireNonNull(attempts.nextUnsent());
            attempts.markSent(waiter);
            DataRequest attempt = waiter.attempt(at, popIds, config.timing().requestTimeoutNanos());
            if (attempt == null) {
                finish(waiter);
            } else if (waiter.takesElement() && hasNoMemoryForReplies()) {
                onReply(memory.refuse(), waiter.id);
            } else {
                if (waiter.cache != null) {
                    waiter.cache.beforeRead(attempt.action().keys());
                }
                data.admit(at, OperationReplies.LOCAL, waiter.id, attempt, null);
            }
        }
        data.routeArrivals(at);
    }

    /** The reply with an element is never dropped, so the element must stay where it is meanwhile. */
    private boolean hasNoMemoryForReplies() {
        return memory.budget().used(Purpose.OUTPUT) > memory.budget().limitAlone(Purpose.OUTPUT);
    }

    /** Takes the reply to the attempt of the waiter with this id. */
    public void onReply(Reply reply, long id) {
        Waiter waiter = Objects.requireNonNull(byId.get(id));
        switch (waiter.onReply(now, reply, config.rules().isEnabled(Rule.K3))) {
            case ATTEMPT -> {
                attempts.remove(waiter);
                attempts.add(waiter);
            }
            case RETRY -> attempts.markFailed(waiter);
            case SLEEP -> {
                attempts.remove(waiter);
                sleeping.add(waiter);
            }
            case FINISH -> finish(waiter);
        }
    }

    private void finish(Waiter waiter) {
        attempts.remove(waiter);
        countGroupReader(waiter, -1);
        byId.remove(waiter.id);
        byConnection.remove(waiter.connection);
        byDeadline.remove(waiter);
        memory.release(Waiter.bytesOf(waiter.args) + waiter.foundBytes());
        for (int i = 0; i < waiter.parts.size(); i++) {
            if (waiter.parts.get(i).isQueued) {
                leaveQueues(waiter.id + i, waiter.parts.get(i).slot);
            }
        }
        if (waiter.mayHaveLostElement()) {
            journal.event("the client of " + waiter.args
                    + " has left, and what was taken for it could not be put back");
        }
        network.sendReply(waiter.connection, waiter.sequence, waiter.result());
        if (waiter.cache != null) {
            waiter.cache.afterReply();
        }
    }

    /** An earlier primary drops its queues by itself. */
    private void leaveQueues(long id, int slot) {
        localQueues.cancel(OperationReplies.LOCAL, id);
        Assignment assignment = views.view().assignment(slot);
        Peer primary = assignment == null ? null : peers.get(assignment.primary());
        if (primary != null && primary.ready()) {
            primary.sendOneWay(cancelRequest(id));
        }
    }

    private static Request cancelRequest(long id) {
        return Request.builder(Verb.CANCEL_WAIT).option(Option.POS, id).tag("w").build();
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("blocked-clients", byId.size()))
                .withItem(StatsSource.count("blocking-keys", localQueues.keyCount()))
                .withItem(StatsSource.count("blocking-group-keys", groupReaders.size()));
    }
}
