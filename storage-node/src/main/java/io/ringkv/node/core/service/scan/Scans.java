package io.ringkv.node.core.service.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Handles requests about the keys of all slots. A client sends them to any node, which queries each primary for its
 * slots and merges the results.
 */
public final class Scans implements Service {
    private static final int PENDING_MAX = 4_096;
    private static final int ROUNDS_PER_TURN_MAX = 256;

    private record PendingScan(
            long connection, ScatterGatherRequest request, Consumer<Reply> respond) {}

    private final NodeConfig config;
    private final Reservation memory;
    private final Network network;
    private final RandomGenerator random;

    private final LocalScanHandler local;
    private final Primaries primaries;
    private final List<PendingScan> pending = new ArrayList<>();

    /** A count that has not asked any primary yet, so that equal ones can share its result. */
    private @Nullable ScatterGatherCount newestCount;

    public Scans(
            NodeConfig config,
            NodePorts ports,
            ClusterLinks cluster,
            PrimaryRoles roles,
            LocalSlots storage,
            RequestPath requests) {
        this.config = config;
        this.random = ports.random();
        this.network = ports.network();
        this.memory = ports.memory().reservation(Purpose.SCANS);
        local = new LocalScanHandler(config, cluster, roles, storage, requests, random);
        primaries = new Primaries(
                config,
                cluster.views(),
                cluster.peers(),
                (now, part, onReply) -> local.request(now, ScanRequest.of(part), onReply));
    }

    public MultiSlotReadBarrier readBarrier() {
        return local.readBarrier;
    }

    /** @param onFlushed runs once a client's {@code DELETE_ALL} has emptied a database */
    public void request(
            long now, long connection, long sequence, ScanRequest request, Runnable onFlushed) {
        start(now, connection, request, reply -> {
            if (reply.isOk() && Flushes.isFlush(request)) {
                onFlushed.run();
            }
            network.sendReply(connection, sequence, reply);
        });
    }

    private void start(long now, long connection, ScanRequest request, Consumer<Reply> respond) {

        try {
            if (request.header().isForwarded()) {
                local.request(now, request, respond);
            } else if (request.scope().allDatabases()) {
                deleteInEachDatabase(now, connection, request, respond);
            } else if (pending.size() >= PENDING_MAX) {
                respond.accept(Reply.error(
                                ErrorCode.OVERLOADED,
                                "too many scans are open on this node; try again later")
                        .with("retry-after", "50ms"));
            } else {
                Consumer<Reply> onResult =
                        request.verb() == Verb.COUNT && request.output().hasKey()
                                ? count -> completeSample(now, connection, request, count, respond)
                                : respond;
                pending.add(new PendingScan(connection, newRequest(now, request), onResult));
            }
        } catch (IllegalArgumentException e) {
            respond.accept(Reply.error(ErrorCode.BAD_ARGUMENT, String.valueOf(e.getMessage())));
        }
    }

    /** Sampling gives up among many deleted, flushed or expired keys. A scan can take several turns to get past them. */
    private void completeSample(
            long now, long connection, ScanRequest request, Reply count, Consumer<Reply> respond) {
        if (count.block() != null || count.longField("keys", 0) == 0) {
            respond.accept(count);
            return;
        }
        start(
                now,
                connection,
                request.forFirstKey(),
                page -> respond.accept(
                        page.isError() ? page : ScatterGatherCount.withFirstKey(count, page)));
    }

    private void deleteInEachDatabase(
            long now, long connection, ScanRequest request, Consumer<Reply> respond) {
        if (request.scope().hasSlot()) {
            throw new IllegalArgumentException("only database 0 has several slots");
        }
        List<Reply> replies = new ArrayList<>();
        for (int database = 0; database < Slots.DATABASES; database++) {
            start(now, connection, request.in(database), reply -> {
                replies.add(reply);
                if (replies.size() == Slots.DATABASES) {
                    respond.accept(ScatterGatherScan.sumOfDeletes(replies));
                }
            });
        }
    }

    /** Starts a request of this node itself. */
    public void start(long now, ScanRequest request, Consumer<Reply> respond) {
        start(now, OperationReplies.LOCAL, request, respond);
    }

    /** Reports whether all followers have all earlier writes. The caller bounds the number of waits. */
    public void awaitFollowers(long deadline, Consumer<Boolean> onResult) {
        ScanRequest request = ScanRequest.of(Verb.WAIT_SYNC, ScanRequest.Output.PLAIN)
                .withReplicas(SyncWaits.ALL_REPLICAS);
        pending.add(new PendingScan(
                OperationReplies.LOCAL,
                new ScatterGatherSync(primaries, request, deadline, SyncWaits.COMPLETE_FIELD),
                reply -> onResult.accept(reply.longField(SyncWaits.REPLICAS_FIELD, 0) > 0)));
    }

    private ScatterGatherRequest newRequest(long now, ScanRequest request) {
        long timeout = request.header().timeoutOr(config.timing().requestTimeoutNanos());
        return switch (request.verb()) {
            case COUNT -> count(request, now + timeout);
            case WAIT_SYNC ->
                request.mode() == ScanRequest.Mode.NO_SYNC
                        ? new ScatterGatherReplicas(primaries, request, now + timeout)
                        : new ScatterGatherSync(
                                primaries, request, now + timeout, SyncWaits.REPLICAS_FIELD);
            default ->
                new ScatterGatherScan(
                        primaries,
                        local.cursorNumbers,
                        request,
                        now,
                        now + timeout,
                        config.bounds());
        };
    }

    private ScatterGatherCount count(ScanRequest request, long deadline) {
        if (newestCount == null || !newestCount.canAnswer(request)) {
            newestCount = new ScatterGatherCount(primaries, random, request, deadline);
        }
        return newestCount;
    }

    @Override
    public void tick(long now) {
        for (int i = 0; i < pending.size(); i++) {
            ScatterGatherRequest request = pending.get(i).request;
            request.tick(
                    now,
                    request.isReady() && !mayStartRound(i)
                            ? memory::refuse
                            : request::timeoutError);
        }
    }

    /** Starts the next rounds. They may write, so call this before everything else at the end of an event loop turn. */
    @Override
    public void beginTurnEnd(long now) {
        newestCount = null;
        local.syncWaits.beginTurnEnd();
        memory.resize(heldBytes());
        int started = 0;
        for (int i = 0; i < pending.size() && started < ROUNDS_PER_TURN_MAX; i++) {
            ScatterGatherRequest request = pending.get(i).request;
            if (mayStartRound(i)) {
                long before = request.heldBytes();
                request.startRound(now);
                started++;
                memory.add(request.heldBytes() - before);
            }
        }
    }

    /** While memory is short, only the oldest request proceeds, and its completion frees memory. */
    private boolean mayStartRound(int i) {
        ScatterGatherRequest request = pending.get(i).request;
        return request.isReady()
                && (memory.fits(request.partBytes())
                        || i == 0 && memory.budget().fitsIntoReserve(request.partBytes()));
    }

    private long heldBytes() {
        long held = 0;
        for (int i = 0; i < pending.size(); i++) {
            held += pending.get(i).request.heldBytes();
        }
        return held;
    }

    /** Sends the replies that are confirmed. */
    @Override
    public void endTurn(long now) {
        local.endTurn(now);
        // A reply may start another request.
        List<PendingScan> finished = new ArrayList<>(0);
        pending.removeIf(scan -> scan.request.result() != null && finished.add(scan));
        finished.forEach(
                scan -> scan.respond.accept(Objects.requireNonNull(scan.request.result())));
        memory.resize(heldBytes());
    }

    /** Whether a round can start immediately. */
    @Override
    public boolean hasPendingWork() {
        return local.syncWaits.hasPendingWork()
                || !pending.isEmpty()
                        && IntStream.range(0, pending.size()).anyMatch(this::mayStartRound);
    }

    /** Cancels the scans and counts of a closed connection. Deletes continue. */
    @Override
    public void disconnected(long now, long connection) {
        pending.removeIf(scan ->
                scan.connection == connection && scan.request.request.verb() != Verb.DELETE_ALL);
    }
}
