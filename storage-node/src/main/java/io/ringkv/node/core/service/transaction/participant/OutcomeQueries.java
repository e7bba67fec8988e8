package io.ringkv.node.core.service.transaction.participant;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.service.transaction.wire.BatchOutcome;
import io.ringkv.node.core.service.transaction.wire.Step;
import io.ringkv.node.core.service.transaction.wire.TransactionFields;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Queries the manager about the batches that have kept slots of this node locked for a while, until they have an outcome
 * (rule X5). A slot with an intent therefore waits for a dead manager as long as one failover takes.
 */
public final class OutcomeQueries {
    private static final long INTERVAL_NANOS = 100_000_000L;

    /** The mode of a query that its receiver passes on, for a node that is cut off from the manager alone. */
    private static final String RELAY = "relay";

    private static final Reply UNREACHABLE =
            Reply.error(ErrorCode.UNAVAILABLE, "the transaction manager cannot be reached");

    private record Outcome(Version batch, BitSet slots, Reply reply) {}

    private final NodeConfig config;
    private final DurableView views;
    private final Peers peers;
    private final SlotLocks locks;
    private final TransactionLog log;
    private final List<Outcome> received = new ArrayList<>();
    private long nextAt;
    private int relays;

    public OutcomeQueries(
            NodeConfig config, ClusterLinks cluster, SlotLocks locks, TransactionLog log) {
        this.peers = cluster.peers();
        this.views = cluster.views();
        this.config = config;
        this.locks = locks;
        this.log = log;
    }

    public void tick(long now) {
        if (now < nextAt) {
            return;
        }
        // A query lists its slots, so a long one is sent less often.
        nextAt = now + INTERVAL_NANOS * (locks.areMany(locks.all().size()) ? 3 : 1);
        Map<Version, BitSet> slotsByBatch = new TreeMap<>();
        for (SlotLock lock : locks.all()) {
            if (now - lock.since >= INTERVAL_NANOS && lock.outcome == null) {
                slotsByBatch
                        .computeIfAbsent(lock.batch, any -> new BitSet())
                        .set(lock.role.slotNumber());
            }
        }
        slotsByBatch.forEach((batch, slots) -> send(
                Step.OUTCOME
                        .request(
                                batch,
                                TransactionFields.encodeSlots(
                                        slots.stream().boxed().toList()))
                        .build(),
                true,
                reply -> received.add(new Outcome(batch, slots, reply))));
    }

    /** Handles the query of another node. */
    public void request(Request query, Consumer<Reply> respond) {
        if (RELAY.equals(query.option(Option.MODE))) {
            send(query.toBuilder().tag(null).without(Option.MODE).build(), false, respond);
        } else {
            respond.accept(log.outcome(
                    Step.batchOf(query), TransactionFields.decodeSlots(query.requiredValue())));
        }
    }

    private void send(Request query, boolean mayRelay, Consumer<Reply> onReply) {
        Assignment assignment = views.view().assignment(Slots.TRANSACTION_LOG);
        Peer manager = assignment == null ? null : peers.get(assignment.primary());
        List<Peer> ready = peers.all().stream().filter(Peer::ready).toList();
        if (assignment != null && assignment.primary().equals(config.id())) {
            request(query, onReply);
        } else if (manager != null && manager.ready()) {
            manager.sendRequest(query, new ReplyOrLoss(onReply, UNREACHABLE));
        } else if (mayRelay && !ready.isEmpty()) {
            ready.get(Math.floorMod(relays++, ready.size()))
                    .sendRequest(
                            query.toBuilder().option(Option.MODE, RELAY).build(),
                            new ReplyOrLoss(onReply, UNREACHABLE));
        } else {
            onReply.accept(UNREACHABLE);
        }
    }

    /** Ends the locks whose outcome has arrived. */
    public void apply(long now) {
        for (Outcome outcome : received) {
            byte[] block = outcome.reply.block();

            Predicate<SlotLock> isQueried = lock ->
                    lock.batch.equals(outcome.batch) && outcome.slots.get(lock.role.slotNumber());
            if (block != null) {
                Set<Integer> committed = new LinkedHashSet<>(TransactionFields.decodeSlots(block));
                locks.resolve(
                        now,
                        isQueried.and(lock -> committed.contains(lock.role.slotNumber())),
                        new BatchOutcome(
                                (int) outcome.reply.longField(TransactionLog.BATCHES, 0),
                                outcome.reply.longField(TransactionLog.TERM, 0)
                                        != outcome.batch.term()));
                locks.resolve(now, isQueried, BatchOutcome.ABORTED);
            } else if (outcome.reply.isOk()) {
                locks.all().stream().filter(isQueried).forEach(lock -> lock.confirmedAt = now);
            }
        }
        received.clear();
    }
}
