package io.ringkv.node.core.serving;

import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.cluster.DurableView;
import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.cluster.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.forward.FrameSender;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.read.ReadConfirmation;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.rows.AccessTimes;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.script.ScriptTable;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.node.core.scrub.ReadRepairQueue;
import io.ringkv.node.core.slot.SlotTable;
import io.ringkv.node.core.slot.StoreCapacity;
import io.ringkv.node.core.write.LongOperations;
import io.ringkv.node.core.write.UncommittedMessages;
import io.ringkv.node.core.write.Writes;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Routes data requests. Requests for slots of which this node is the primary are executed, and others are forwarded. If
 * a slot has no serving primary yet, its requests wait in order, until their deadlines.
 */
public final class DataRequests implements StatsSource {
    private final NodeConfig config;
    private final RoleTable roles;
    private final Rows rows;
    private final Scripts scripts;
    private final AccessTimes accessTimes;
    private final DurableView views;
    private final Peers peers;
    private final Forwarding forwarding;
    private final PropagatedTerms propagatedTerms = new PropagatedTerms();
    private final Deque<Operation> restartedReads = new ArrayDeque<>();
    private final PrefetchBatch arrivals;
    private final HeldSlots held;
    private final PendingIntents intents = new PendingIntents();
    private final ReadConfirmation reads;
    private final Writes writes;
    private final LongOperations longOperations;
    private final Redirects redirects;
    private final RequestAdmission admission;
    private final LocalReads localReads;
    private final ReplicaReads replicaReads;
    private final WaitTimeouts waitTimeouts;
    private final ScriptTable scriptTable;
    /** The time of the last retry. Operations that are queued again between two retries count as waiting since then. */
    private long lastRetryAt;

    private boolean writesHeld;
    private Consumer<Operation> crossSlot = operation -> {};

    /** @param readRepairQueue collects the slots of reads at level {@code all}, for read repair */
    public DataRequests(
            NodeConfig config,
            NodePorts ports,
            SlotTable slots,
            RoleTable roles,
            Rows rows,
            StoreCapacity capacity,
            AccessTimes accessTimes,
            DurableView views,
            Peers peers,
            FrameSender frames,
            OperationReplies replies,
            ClusterClock clock,
            ReadRepairQueue readRepairQueue,
            UncommittedMessages messages) {
        this.config = config;
        this.roles = roles;
        this.accessTimes = accessTimes;
        this.views = views;
        this.peers = peers;
        this.arrivals = new PrefetchBatch(roles, rows);
        this.held = new HeldSlots();
        this.rows = rows;
        this.scripts = new Scripts(config.bounds(), ports.memory());
        this.scriptTable = new ScriptTable(peers, scripts, ports, config.bounds());
        this.forwarding =
                new Forwarding(replies, frames, refused -> held.addFirst(lastRetryAt, refused));
        this.reads =
                new ReadConfirmation(peers, replies, config, views::epoch, restartedReads::add);
        this.longOperations = new LongOperations(
                ports, config.bounds(), rows, views, replies, new LongOperationListener());
        this.writes = new Writes(
                rows,
                reads,
                replies,
                views,
                clock,
                capacity,
                config.bounds(),
                ports.memory(),
                scripts,
                longOperations,
                accessTimes,
                messages);
        longOperations.writeWith(writes.multiKey());
        this.redirects = new Redirects(config, views, replies);
        this.admission = new RequestAdmission(config, views, replies, scriptTable, redirects);
        this.localReads =
                new LocalReads(config, rows, writes, reads, replies, readRepairQueue, clock);
        this.replicaReads = new ReplicaReads(
                config, slots, localReads, views, peers, replies, restartedReads::add);
        this.waitTimeouts = new WaitTimeouts(views, roles, longOperations, replies);
    }

    private final class LongOperationListener implements LongOperations.Listener {
        @Override
        public void restart(long now, Operation operation) {
            held.addFirst(now, new ArrayDeque<>(List.of(operation)));
        }

        @Override
        public void slotUnlocked(long now) {
            retryWaiting(now);
        }
    }

    /** Sets the receiver of the requests that are cross-slot transactions from the start. */
    public void onCrossSlot(Consumer<Operation> receiver) {
        crossSlot = receiver;
    }

    public LongOperations longOperations() {
        return longOperations;
    }

    public PendingIntents intents() {
        return intents;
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
        return localReads.count() + writes.count();
    }

    @Override
    public Reply addStats(Reply stats) {
        return held.addStats(stats.withItem(StatsSource.count("writes", writes.count()))
                .withItem(StatsSource.count("reads", localReads.count()))
                .withItem(StatsSource.count("hits", localReads.hits()))
                .withItem(StatsSource.count("misses", localReads.misses()))
                .withItem(StatsSource.count("forwarded", forwarding.count())));
    }

    public void admit(long now, long connection, long sequence, Request received) {
        Operation operation = admission.admit(now, connection, sequence, received);
        if (operation == null) {
            return;
        }
        Request request = operation.request();
        if (request.has(Option.CROSS_SLOT)) {
            routeArrivals(now);
            crossSlot.accept(operation);
            return;
        }
        // Only simple requests are batched. Others may take long or get an immediate reply, which
        // their connection must know before it reads more requests.
        boolean canBatch = !request.has(Option.LEVEL)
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
            arrivals.drainTo(group -> executeGroup(now, group), operation -> {
                if (held.isHeld(operation.slot())) {
                    held.add(now, operation);
                } else {
                    route(now, operation);
                }
            });
        }
    }

    /** Returns how many of the writes were executed; none unless {@link #route} would execute the first one now. */
    private int executeGroup(long now, List<Operation> group) {
        rows.flushIfLarge();
        int slot = group.get(0).slot();
        PrimaryRole role = roles.of(slot);
        Assignment assignment = views.accepting() ? views.view().assignment(slot) : null;
        boolean isPrimaryHere = assignment != null && assignment.primary().equals(config.id());
        boolean waits = held.isHeld(slot) || forwarding.mustWait(slot, config.id());
        return role != null && isPrimaryHere && !waits && mayExecute(group.get(0), role)
                ? writes.groups().execute(now, group, role)
                : 0;
    }

    /** Returns the error for a request that needs a newer format than the cluster has enabled; otherwise null. */
    public @Nullable Reply formatError(Request request) {
        return admission.formatError(request);
    }

    /** Cancels the scripts that run in the background, because this node is handing off its slots. */
    public void cancelLongOperations() {
        longOperations.cancelAll();
    }

    /** Rejects every request from now on, without executing it, because this node is about to stop. */
    public void stopAdmitting() {
        admission.stop();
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

    private void route(long now, Operation operation) {
        Assignment assignment =
                views.accepting() ? views.view().assignment(operation.slot()) : null;
        if (assignment == null) {
            held.add(now, operation);
            return;
        }

        boolean isPrimaryHere = assignment.primary().equals(config.id());
        boolean readsChunk =
                operation.verb() == Verb.CALL && operation.request().has(Option.CURSOR);
        if (readsChunk && isPrimaryHere) {
            localReads.readChunk(now, operation);
            return;
        }
        if (operation.level() == Operation.Level.ONE
                && !readsChunk
                && !operation.isWrite()
                && replicaReads.tryRead(now, operation, assignment)) {
            return;
        }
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
        if (mayExecute(operation, role)) {
            execute(now, operation, role);
        } else {
            held.add(now, operation);
        }
    }

    private boolean mayExecute(Operation operation, PrimaryRole role) {
        boolean waits = writesHeld && (operation.isWrite() || held.mustQueue(operation));
        return role.serves()
                && !role.holdsRequests()
                && !waits
                && !writes.isLocked(role)
                && !role.awaitsTransaction();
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

    private void execute(long now, Operation operation, PrimaryRole role) {
        accessTimes.recordAccess(now, operation.key());
        if (operation.isWrite()) {
            rows.flushIfLarge();
            writes.execute(now, operation, role);
        } else {
            localReads.readAsPrimary(now, operation, role);
        }
    }

    /**
     * Forwards a request to the primary, or redirects its client there. A request is forwarded only once (rule E7).
     * While the primary is unreachable, the request waits for the next primary.
     */
    private void forwardOrRedirect(long now, Operation operation, Assignment assignment) {
        Peer primary = peers.get(assignment.primary());
        if (primary == null || !primary.ready() || assignment.primary().equals(config.id())) {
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
        held.addFirst(now, restartedReads);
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
    public void retryWaiting(long now) {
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
        scripts.shrinkCache();
        writes.multiKey().largeReplies().tick(now);
        longOperations.checkPending(now);
        retryWaiting(now);
    }

    /** Ends the turn. Reads that could not be confirmed wait for the next retry. */
    public void endTurn(long now) {
        reads.endTurn(now);
        held.addFirst(now, restartedReads);
    }
}
