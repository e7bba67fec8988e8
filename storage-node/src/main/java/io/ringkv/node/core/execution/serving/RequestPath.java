package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.execution.script.ScriptTable;
import io.ringkv.node.core.execution.write.LoadMeter;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.OwnRequestIds;
import io.ringkv.node.core.request.pending.RequestNumbers;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.Reply;

/**
 * Builds and wires the components that a data request passes, and gives them their events. {@code
 * docs/internals/requests.md} has a picture.
 */
public final class RequestPath implements StatsSource {

    public final DataRequests data;
    public final SlotRequests slots;
    public final ReadConfirmation reads;
    public final WritePath writes;
    public final ScriptTable scripts;
    public final OwnRequestIds ownIds;
    public final LoadMeter load;
    public final PendingIntents intents;
    public final WritePauses pauses;
    public final LastCommits lastCommits = new LastCommits();

    private final HeldSlots held = new HeldSlots();
    private final OperationReplies replies;
    private final ReplyCache cache;
    private final RequestNumbers numbers;
    private final AttemptGate gate;
    private final Forwarder forwarder;
    private final OrderedRequests ordered;
    private final SplitRequests splits;

    private final ReplicaReads replicaReads;
    private final Redirects redirects;
    private final RequestAdmission admission;

    public RequestPath(
            NodeConfig config,
            NodePorts ports,
            LocalSlots storage,
            ClusterLinks cluster,
            OperationReplies replies) {
        DurableView views = cluster.views();
        Peers peers = cluster.peers();
        this.replies = replies;
        cache = storage.cache();

        ownIds = new OwnRequestIds(cluster.clock(), ports.random(), config.timing());
        numbers = new RequestNumbers(ports.random(), peers, cluster.frames(), cache);
        forwarder = new Forwarder(config.rules(), cluster, replies, numbers);
        gate = new AttemptGate(config.rules(), cluster.handshakes(), cache, replies);
        reads = new ReadConfirmation(cluster, replies, cache, config, views::epoch);
        writes = new WritePath(config.bounds(), ports, storage, cluster, reads, replies);
        load = writes.load;
        intents = new PendingIntents(writes.deferred);
        scripts = new ScriptTable(
                cluster, writes.engine.scripts(), writes.libraries, ports, config.bounds());
        redirects = new Redirects(config, views, replies);
        admission = new RequestAdmission(config, replies, scripts, redirects);

        pauses = new WritePauses(config.rules());
        PrimaryExecutor executor =
                new PrimaryExecutor(storage, views, held, writes, replies, gate, pauses);
        MultiSlotReader multiSlotReader =
                new MultiSlotReader(views, storage, executor, reads, replies, writes);
        CombinedAttempts combined = new CombinedAttempts(
                views,
                forwarder,
                numbers,
                new MultiSlotWriter(views, storage, executor, gate, reads, replies, load),
                replies);
        replicaReads = new ReplicaReads(config, storage, writes, cluster, replies);
        slots = new SlotRequests(
                config.id(),
                storage.roles(),
                cluster,
                held,
                forwarder,
                executor,
                gate,
                writes.longOperations,
                replicaReads,
                redirects,
                new WaitTimeouts(views, storage.roles(), writes, intents, reads, replies),
                load);
        ordered = new OrderedRequests(
                config,
                cluster,
                forwarder,
                ports.network(),
                new GroupExecutor(views, storage, held, executor, replies, load),
                slots,
                replies);
        splits = new SplitRequests(
                new PendingSplit.Context(admission, replies, lastCommits, config.bounds()));
        data = new DataRequests(
                storage,
                admission,
                held,
                forwarder,
                ordered,
                slots,
                writes.shared,
                splits,
                new CommandSplitter(
                        config.id(),
                        cluster,
                        held,
                        forwarder,
                        combined,
                        admission,
                        multiSlotReader,
                        replies,
                        lastCommits),
                combined,
                load);

        peers.listen(numbers);
    }

    /** Rejects every request from now on, without executing it, because this node is about to stop. */
    public void stopAdmitting() {
        admission.stop();
        gate.stop();
        writes.longOperations.releaseAll().forEach(redirects::refuseWhileStopping);
    }

    /** Returns the number of requests that this node has executed as a primary since the process started. */
    public long served() {
        return writes.readCounts.reads() + writes.committer.count();
    }

    @Override
    public Reply addStats(Reply stats) {
        return held.addStats(stats.withItem(StatsSource.count("writes", writes.committer.count()))
                .withItem(StatsSource.count("reads", writes.readCounts.reads()))
                .withItem(StatsSource.count("hits", writes.readCounts.hits()))
                .withItem(StatsSource.count(
                        "misses", writes.readCounts.reads() - writes.readCounts.hits()))
                .withItem(StatsSource.count("cached-scripts", scripts.count()))
                .withItem(StatsSource.count("forwarded", forwarder.remoteCount())));
    }

    /** Restarts the reads whose term has ended, ahead of all later requests. */
    public void viewAdopted(long now) {
        reads.viewAdopted();
        writes.deferred.viewAdopted();
        writes.longOperations.checkPending(now);
        slots.takeBackLongOperations(now);
        requeueRestartedReads(now);
        slots.viewAdopted(now);
    }

    private void requeueRestartedReads(long now) {
        held.addFirst(now, reads.restarted());
        held.addFirst(now, replicaReads.restarted);
    }

    /** Fails the reads and waiting requests that have timed out. */
    public void tick(long now) {
        reads.expire(now);
        writes.tick(now);
        slots.takeBackLongOperations(now);
        gate.tick();
        load.tick(now);
        cache.tick(now);
        pauses.tick(now);
        slots.retryWaiting(now);
    }

    public boolean hasPendingWork() {
        return forwarder.hasReleasedSlots()
                || pauses.isRelaxed
                || ordered.hasPendingWork()
                || splits.readyCount() > 0
                || writes.longOperations.hasPendingWork()
                || writes.deferred.hasPendingWork();
    }

    /** Appends the next entries of large operations. Call it before the turn's records are sent. */
    public void continueLargeWrites(long now) {
        writes.longOperations.stagePages(now);
        if (slots.takeBackLongOperations(now)) {
            slots.retryWaiting(now);
        }
        if (writes.deferred.applyNext()) {
            intents.retry(now);
            slots.retryWaiting(now);
        }
    }

    /** Routes the requests that are ready. Call it before the turn's records are sent. */
    public void beginTurnEnd(long now) {
        if (slots.takeBackLongOperations(now)) {
            slots.retryWaiting(now);
        }
        data.routeArrivals(now);
        data.continueSplits(now);
        ordered.sendReady(now);
        if (forwarder.hasReleasedSlots() || pauses.isRelaxed) {
            pauses.isRelaxed = false;
            slots.retryWaiting(now);
        }
    }

    /** Ends the turn. Reads that could not be confirmed wait for the next retry. */
    public void endTurn(long now) {
        replies.endTurn();
        reads.endTurn(now);
        requeueRestartedReads(now);
        numbers.endTurn(now);
        cache.shrink();
        writes.evaluations.endTurn();
        load.endTurn();
    }
}
