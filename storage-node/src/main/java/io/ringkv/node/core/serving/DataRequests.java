package io.ringkv.node.core.serving;

import io.ringkv.node.core.cluster.AgreedClock;
import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.cluster.ViewKeeper;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.forward.FrameSender;
import io.ringkv.node.core.group.ReadReply;
import io.ringkv.node.core.group.WatchPosition;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.read.ReadConfirmation;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.rows.AccessTimes;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.script.ScriptTable;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotTable;
import io.ringkv.node.core.slot.StoreCapacity;
import io.ringkv.node.core.sweep.ReadRepairQueue;
import io.ringkv.node.core.write.LongOperations;
import io.ringkv.node.core.write.MultiKeyEvaluator;
import io.ringkv.node.core.write.ScriptKill;
import io.ringkv.node.core.write.Writes;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Network;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.CallRequests;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/**
 * Routes data requests. Requests for slots of which this node is the primary are executed, and others are forwarded. If
 * a slot has no serving primary yet, its requests wait in order, until their deadlines.
 */
public final class DataRequests implements StatsSource {
    /**
     * The maximum request timeout. A handoff of a slot waits for its requests to finish, so their duration must be
     * bounded.
     */
    private static final long TIMEOUT_NANOS_MAX = 60_000_000_000L;

    private static final Reply CROSS_SLOT = Reply.error(
            ErrorCode.CROSS_SLOT,
            "all keys of one operation must be in the same slot; nothing was applied. Give them a common {tag}, such as"
                    + " {user:1}name and {user:1}mail");

    private static final Reply UNSUPPORTED_FORMAT = Reply.error(
            ErrorCode.STARTING,
            "some members of this cluster run an older version, or have just started, and do not know this"
                    + " request; nothing was applied. kv status names them. Try again once all are"
                    + " upgraded");

    private final NodeConfig config;
    private final SlotTable slots;
    private final RoleTable roles;
    private final Rows rows;
    private final AccessTimes accessTimes;
    private final ViewKeeper views;
    private final Peers peers;
    private final OperationReplies replies;
    private final ReadRepairQueue readRepairQueue;
    private final AgreedClock clock;
    private final Forwarding forwarding;
    private final PropagatedTerms propagatedTerms = new PropagatedTerms();
    private final Deque<Operation> again = new ArrayDeque<>();
    private final PrefetchBatch arrivals;
    private final HeldSlots held;
    private final ReadConfirmation reads;
    private final Writes writes;
    private final LongOperations longOperations;
    private final Redirects redirects;
    private final WaitTimeouts waitTimeouts;
    private final ScriptTable scriptTable;
    private long readCount;
    /** The time of the last retry. Operations that are queued again between two retries count as waiting since then. */
    private long lastRetryAt;

    private boolean admitting = true;
    private boolean writesHeld;

    /** @param readRepairQueue collects the slots of reads at level {@code all}, for read repair */
    public DataRequests(
            NodeConfig config,
            Background background,
            SlotTable slots,
            RoleTable roles,
            Rows rows,
            StoreCapacity capacity,
            AccessTimes accessTimes,
            ViewKeeper views,
            Peers peers,
            FrameSender frames,
            OperationReplies replies,
            AgreedClock clock,
            ReadRepairQueue readRepairQueue) {
        this.config = config;
        this.slots = slots;
        this.roles = roles;
        this.rows = rows;
        this.accessTimes = accessTimes;
        this.views = views;
        this.peers = peers;
        this.replies = replies;
        this.readRepairQueue = readRepairQueue;
        this.clock = clock;
        this.arrivals = new PrefetchBatch(roles, rows);
        this.held = new HeldSlots();
        Scripts scripts = new Scripts(config.bounds());
        this.scriptTable = new ScriptTable(peers, scripts, background, config.bounds());
        this.forwarding =
                new Forwarding(replies, frames, refused -> held.addFirst(lastRetryAt, refused));
        this.reads = new ReadConfirmation(peers, replies, config, views::epoch, again::add);
        this.longOperations = new LongOperations(
                background, config.bounds(), rows, views, replies, new LongOperationListener());
        this.writes = new Writes(
                rows,
                reads,
                replies,
                views,
                clock,
                capacity,
                config.bounds(),
                scripts,
                longOperations,
                accessTimes);
        this.redirects = new Redirects(config, views, replies);
        this.waitTimeouts = new WaitTimeouts(views, roles, longOperations, replies);
    }

    private final class LongOperationListener implements LongOperations.Listener {
        @Override
        public void decided(
                long now,
                Operation operation,
                PrimaryRole role,
                MultiKeyEvaluator.Decision decision) {
            writes.multiKey().writeIfPossible(now, operation, role, decision);
        }

        @Override
        public void restart(long now, Operation operation) {
            held.addFirst(now, new ArrayDeque<>(List.of(operation)));
        }

        @Override
        public void slotUnlocked(long now) {
            retryWaiting(now);
        }
    }

    /** Returns the handler of SCRIPT KILL, which stops the scripts that run in the background. */
    public ScriptKill scriptKill(Network network) {
        return new ScriptKill(network, peers, longOperations);
    }

    public ScriptTable scripts() {
        return scriptTable;
    }

    public Writes writes() {
        return writes;
    }

    public ReadConfirmation reads() {
        return reads;
    }

    /** Returns the number of requests that this node has executed as a primary since the process started. */
    public long served() {
        return readCount + writes.count();
    }

    @Override
    public Reply addStats(Reply stats) {
        return held.addStats(stats.withItem(StatsSource.count("writes", writes.count()))
                .withItem(StatsSource.count("reads", readCount))
                .withItem(StatsSource.count("forwarded", forwarding.count())));
    }

    public void admit(long now, long connection, long sequence, Request received) {
        Request request;
        try {
            request = MultiKeyEvaluator.isMultiKey(received)
                    ? scriptTable.withSources(
                            CallRequests.resolve(received, config.bounds().limits()))
                    : received;
        } catch (IllegalArgumentException e) {
            replies.reject(
                    connection,
                    sequence,
                    Reply.error(ErrorCode.BAD_ARGUMENT, e.getMessage() + "; nothing was applied"));
            return;
        } catch (RespException e) {
            replies.reject(connection, sequence, Reply.error(ErrorCode.COMMAND_FAILED, e.error()));
            return;
        }
        int slot = request.slot();
        long timeout = Math.min(
                request.nanosOption(Option.TIMEOUT, config.timing().requestTimeoutNanos()),
                TIMEOUT_NANOS_MAX);
        String level = request.option(Option.LEVEL);
        Operation operation = new Operation(
                connection,
                sequence,
                request,
                slot,
                new Key(slot, request.key()),
                level == null
                        ? Operation.Level.QUORUM
                        : Operation.Level.valueOf(level.toUpperCase(Locale.ROOT)),
                now,
                now + timeout,
                request.has(Option.FORWARDED) && request.has(Option.EPOCH));
        replies.admitted(operation);
        if (!admitting) {
            redirects.refuseWhileStopping(operation);
            return;
        }
        if (MultiKeyEvaluator.isMultiKey(request) && !request.isIn(slot)) {
            replies.complete(operation, CROSS_SLOT);
            return;
        }
        Reply refusal = formatError(request);
        if (refusal != null) {
            replies.complete(operation, refusal);
            return;
        }
        if (replies.inFlight() > config.bounds().openOperationsMax()) {
            overloaded(operation, "too many requests are in flight on this node");
            return;
        }
        if (request.writes()
                && request.valueBytes() > 0
                && replies.inFlightBytes() > config.bounds().openValuesBytes()) {
            overloaded(operation, "too many values are waiting to be written on this node");
            return;
        }
        // Only simple requests are batched. Others may take long or get an immediate reply, which
        // their connection must know before it reads more requests.
        boolean canBatch = level == null
                && (request.verb() == Verb.GET
                        || request.verb() == Verb.PUT
                        || request.verb() == Verb.CALL && request.keys().size() == 1);
        if (!arrivals.add(operation) || !canBatch) {
            routeArrivals(now);
        }
    }

    /**
     * Routes the batched requests. Must be called before any other request is handled, and before the end of the event
     * loop turn.
     */
    public void routeArrivals(long now) {
        if (!arrivals.isEmpty()) {
            arrivals.drainTo(operation -> {
                if (held.isHeld(operation.slot())) {
                    held.add(now, operation);
                } else {
                    route(now, operation);
                }
            });
        }
    }

    /** Returns the error for a request that needs a newer format than the cluster has enabled; otherwise null. */
    public @Nullable Reply formatError(Request request) {
        return Formats.neededBy(request) > views.view().format() && views.accepting()
                ? UNSUPPORTED_FORMAT
                : null;
    }

    /** Cancels the scripts that run in the background, because this node is handing off its slots. */
    public void cancelLongOperations() {
        longOperations.cancelAll();
    }

    /** Rejects every request from now on, without executing it, because this node is about to stop. */
    public void stopAdmitting() {
        admitting = false;
        longOperations.releaseAll().forEach(redirects::refuseWhileStopping);
    }

    /**
     * Holds back client writes that arrive from now on (rule B3). Reads continue, unless they would overtake a held
     * write.
     */
    public void holdWrites() {
        writesHeld = true;
    }

    public void resumeWrites(long now) {
        writesHeld = false;
        retryWaiting(now);
    }

    public boolean writesHeld() {
        return writesHeld;
    }

    private void overloaded(Operation operation, String reason) {
        replies.overloaded(
                operation, reason + "; nothing was applied. Slow down and try again", "50ms");
    }

    private void route(long now, Operation operation) {
        Assignment assignment =
                views.accepting() ? views.view().assignment(operation.slot()) : null;
        if (assignment == null) {
            held.add(now, operation);
            return;
        }

        if (operation.level() == Operation.Level.ONE
                && !operation.isWrite()
                && hasLiveReplica(slots.get(operation.slot()), assignment)) {
            replies.complete(
                    operation,
                    operation.verb() == Verb.CALL
                            ? writes.multiKey().readReplica(now, operation, config.rules())
                            : readReply(
                                    now, operation, rows.find(operation.slot(), operation.key())));
            return;
        }
        boolean isPrimaryHere = assignment.primary().equals(config.id());
        if (operation.forwarded() && !isPrimaryHere) {
            handleMisdirected(now, operation, assignment);
        } else if (forwarding.mustWait(operation.slot(), assignment.primary())) {
            held.add(now, operation);
        } else {
            PrimaryRole role = roles.of(operation.slot());
            if (role != null) {
                executeOnceRecovered(now, operation, role);
            } else {
                forwardOrRedirect(now, operation, assignment);
            }
        }
    }

    private void executeOnceRecovered(long now, Operation operation, PrimaryRole role) {
        boolean waits = writesHeld && (operation.isWrite() || held.mustQueue(operation));
        if (role.serves() && !role.holdsRequests() && !waits && !writes.isLocked(role)) {
            execute(now, operation, role);
        } else {
            held.add(now, operation);
        }
    }

    /**
     * Handles a request that another node forwarded here although this node is not the primary (rule E7). It does not
     * queue behind other waiting requests, because the forwarding node holds back later requests until it has the
     * reply.
     */
    private void handleMisdirected(long now, Operation operation, Assignment assignment) {
        if (views.needsEpoch(operation.request().longOption(Option.EPOCH, 0))) {
            held.add(now, operation);
        } else {
            redirects.redirect(operation, assignment);
        }
    }

    /**
     * Whether this node has a replica that still receives every write. The replica of a slot that has moved away does
     * not.
     */
    private boolean hasLiveReplica(Slot slot, Assignment assignment) {
        return assignment.voter(config.id()) != null
                && slot.syncedTerm() > 0
                && !slot.transferring()
                && !slot.suspect();
    }

    private void execute(long now, Operation operation, PrimaryRole role) {
        accessTimes.recordAccess(now, operation.key());
        if (operation.isWrite()) {
            writes.execute(now, operation, role);
            return;
        }
        if (reads.heldBytes() > config.bounds().heldValuesBytes()) {
            overloaded(operation, "too many large values are being read on this node");
            return;
        }
        readCount++;
        if (operation.level() == Operation.Level.ALL) {
            readRepairQueue.request(operation.slot());
        }
        Row row = writes.newest(now, operation, role);
        if (operation.verb() == Verb.WATCH) {
            watch(operation, role, row);
        } else if (operation.verb() == Verb.CALL) {
            writes.multiKey().read(now, operation, role);
        } else {
            reads.add(
                    operation,
                    role,
                    Writes.sequenceToAwait(role, row),
                    readReply(now, operation, row));
        }
    }

    /** Replies with the slot's last log position, once that position is committed (rule G7). */
    private void watch(Operation operation, PrimaryRole role, @Nullable Row row) {
        Version position = new Version(role.term(), role.lastSequence());
        Version since = WatchPosition.of(operation.request());
        Reply reply =
                since == null || WatchPosition.isUnchanged(role.slot().marks().purged(), row, since)
                        ? Reply.ok()
                        : Reply.conflict();
        reads.add(operation, role, position.sequence(), reply.with("place", position));
    }

    private Reply readReply(long now, Operation operation, @Nullable Row row) {
        long nowMs = row == null || row.expiryMs() == Row.NEVER ? 0 : clock.millis(now);
        return ReadReply.of(operation.verb(), row, nowMs);
    }

    /**
     * Forwards a request to the primary, or redirects its client there. A request is forwarded only once (rule E7).
     * While the primary is unreachable, the request waits for the next primary.
     */
    private void forwardOrRedirect(long now, Operation operation, Assignment assignment) {
        Peer primary = peers.get(assignment.primary());
        boolean isPrimaryHere = assignment.primary().equals(config.id());
        if (isPrimaryHere || primary == null || !primary.ready()) {
            held.add(now, operation);
        } else if (redirects.canRedirect(operation, assignment)
                && propagatedTerms.hasPropagated(now, assignment.term())) {
            redirects.redirect(operation, assignment);
        } else {
            forwarding.forward(now, operation, primary, views.view());
        }
    }

    /** Starts serving these slots, including the writes in flight that they inherited from the previous term. */
    public void startServing(long now, List<PrimaryRole> serving) {
        for (PrimaryRole role : serving) {
            if (role.oldestInheritedWriteAt() != Long.MAX_VALUE) {
                held.recordWait(now - role.oldestInheritedWriteAt());
            }
        }
        retryWaiting(now);
    }

    /** Restarts the reads whose term has ended, ahead of all later requests. */
    public void viewAdopted(long now) {
        propagatedTerms.adopted(now, views.epoch());
        reads.viewAdopted();
        longOperations.checkPending(now);
        held.addFirst(now, again);
        retryWaiting(now);
    }

    /**
     * Drops this connection's requests that are waiting for their slot. The client may retry them elsewhere, and they
     * must not be applied twice.
     */
    public void abandon(long connection) {
        held.remove(connection).forEach(waitTimeouts::fail);
    }

    /** Retries all waiting requests. */
    void retryWaiting(long now) {
        lastRetryAt = now;
        held.retry(now, operation -> {
            if (operation.deadline() > now) {
                route(now, operation);
            } else {
                waitTimeouts.fail(operation);
            }
        });
    }

    /** Fails the reads and waiting requests that have timed out. */
    public void expire(long now) {
        reads.expire(now);
        longOperations.checkPending(now);
        retryWaiting(now);
    }

    /** Ends the turn. Reads that could not be confirmed wait for the next retry. */
    public void endTurn(long now) {
        reads.endTurn(now);
        held.addFirst(now, again);
    }
}
