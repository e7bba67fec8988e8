package io.ringkv.node.core.service.transaction;

import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.NodesOnly;
import io.ringkv.node.core.cluster.peer.Handshakes;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.script.CommandEngine;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.execution.serving.TransactionRoute;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.service.scan.Scans;
import io.ringkv.node.core.service.transaction.manager.ManagerServices;
import io.ringkv.node.core.service.transaction.manager.OnePhaseCommit;
import io.ringkv.node.core.service.transaction.manager.Participants;
import io.ringkv.node.core.service.transaction.manager.RowFetcher;
import io.ringkv.node.core.service.transaction.manager.Transaction;
import io.ringkv.node.core.service.transaction.manager.TransactionManager;
import io.ringkv.node.core.service.transaction.participant.DurableWrites;
import io.ringkv.node.core.service.transaction.participant.OutcomeQueries;
import io.ringkv.node.core.service.transaction.participant.Participant;
import io.ringkv.node.core.service.transaction.participant.SlotLocks;
import io.ringkv.node.core.service.transaction.participant.TransactionLog;
import io.ringkv.node.core.service.transaction.wire.Step;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.List;
import java.util.function.Consumer;

/** Builds and wires this node's three parts in cross-slot transactions: sender, participant and manager. */
public final class Transactions implements TransactionRoute, Service, StatsSource {
    private final Network network;
    private final Handshakes handshakes;
    private final OperationReplies replies;
    private final DurableWrites durableWrites;
    private final SlotLocks locks;
    private final Participant participant;
    private final OutcomeQueries outcomes;
    private final TransactionManager manager;
    private final TransactionSender sender;
    private long lastTickAt;

    public Transactions(
            NodeConfig config,
            NodePorts ports,
            ClusterLinks cluster,
            LocalSlots storage,
            RequestPath requests,
            Scans scans,
            OperationReplies replies) {
        this.handshakes = cluster.handshakes();
        this.network = ports.network();
        this.replies = replies;
        this.durableWrites = new DurableWrites(storage.durableEffects(), cluster.peers());
        this.locks = new SlotLocks(storage.roles(), storage.rows(), requests, config.bounds());
        this.participant = new Participant(storage, requests, locks, durableWrites);
        TransactionLog log =
                new TransactionLog(storage.roles(), storage.rows(), requests.writes, durableWrites);
        this.outcomes = new OutcomeQueries(config, cluster, locks, log);
        Participants participants =
                new Participants(config, cluster.views(), cluster.peers(), participant);
        this.manager = new TransactionManager(
                new ManagerServices(
                        config,
                        log,
                        locks,
                        participants,
                        new RowFetcher(participants, requests.writes.requestIds),
                        new OnePhaseCommit(
                                cluster.views(),
                                storage.roles(),
                                requests.writes,
                                storage.durableEffects(),
                                participant),
                        scans,
                        requests.writes.background,
                        ports.memory(),
                        new CommandEngine(
                                config.bounds(), ports.memory(), requests.writes.libraries),
                        requests.writes.engine.scripts(),
                        requests.writes.messages,
                        cluster.views(),
                        cluster.peers(),
                        cluster.clock()),
                this::isGone);
        this.sender = new TransactionSender(
                config,
                cluster,
                requests,
                replies,
                new FullReplication(cluster.views(), scans),
                manager);
        cluster.peers().listen(sender);
        requests.slots.sendTransactionsTo(this);
    }

    @Override
    public void addFromSlot(Operation operation, PrimaryRole role) {
        sender.add(operation, role);
    }

    @Override
    public void add(Operation operation) {
        Forwarded header = operation.forwarded();
        if (header != null && handshakes.inboundPeer(operation.connection()) != null) {
            manager.add(new Transaction(
                    operation.connection(),
                    operation,
                    header,
                    operation.arrivedAt(),
                    operation.deadline(),
                    reply -> replies.complete(operation, reply)));
        } else {
            sender.add(operation, null);
        }
    }

    /** Handles the verb {@code TRANSACTION}. */
    public void request(long now, long connection, long sequence, Request request) {
        Consumer<Reply> respond = reply -> network.sendReply(connection, sequence, reply);
        if (handshakes.inboundPeer(connection) == null) {
            respond.accept(NodesOnly.refusal(request.verb()));
        } else if (Step.of(request) == Step.OUTCOME) {
            outcomes.request(request, respond);
        } else {
            participant.request(now, request, respond);
        }
    }

    /** Call this method before the roles serve any request. */
    public void startServing(long now, List<PrimaryRole> roles) {
        locks.recover(now, roles);
        manager.recheck();
    }

    public void viewAdopted() {
        locks.viewAdopted();
        manager.recheck();
    }

    @Override
    public void abandoned(long connection) {
        sender.abandon(connection);
    }

    @Override
    public void tick(long now) {
        lastTickAt = now;
        outcomes.tick(now);
        locks.tick(now);
        participant.tick();
        durableWrites.tick();
        manager.tick(now);
        sender.tick(now);
    }

    @Override
    public boolean hasPendingWork() {
        return manager.hasPendingWork() || sender.hasPendingWork() || locks.hasPendingWork();
    }

    /** Takes the steps that write. */
    @Override
    public void continueLongWork(long now) {
        locks.continueResolving(now);
        outcomes.apply(now);
        participant.sendVotes();
        sender.send(now);
        manager.advance(now);
    }

    private boolean isGone(long connection) {
        return connection != OperationReplies.LOCAL && !handshakes.isCurrentPeer(connection);
    }

    /** Call this method after the turn's records are sent, stored and confirmed as far as possible. */
    @Override
    public void endTurn(long now) {
        manager.sendReplies(now);
        durableWrites.requestSyncs();
        participant.sendVotes();
    }

    @Override
    public Reply addStats(Reply stats) {
        long oldest = locks.all().stream().mapToLong(lock -> lock.since).min().orElse(lastTickAt);
        return manager.addStats(stats)
                .withItem(StatsSource.count("slots-locked", locks.all().size()))
                .withItem(StatsSource.count(
                        "slot-lock-oldest-ms", Math.max(0, lastTickAt - oldest) / 1_000_000));
    }
}
