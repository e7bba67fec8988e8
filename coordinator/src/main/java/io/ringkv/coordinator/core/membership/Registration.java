package io.ringkv.coordinator.core.membership;

import io.ringkv.coordinator.core.connection.CoordinatorHandshakes;
import io.ringkv.coordinator.core.liveness.HandoffRequest;
import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.Proposals;
import io.ringkv.coordinator.core.move.Moves;
import io.ringkv.model.actor.WallClock;
import io.ringkv.model.cluster.SlotSizes;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.model.request.NodeRegistration;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Disk;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Handles the requests of nodes other than heartbeats: {@code REGISTER_NODE}, {@code ACTIVE}, {@code HAND_OVER},
 * {@code UNREGISTER_NODE} and others. It binds a node id to one incarnation on one connection. A second process with
 * the same id waits until the first has been silent for the node timeout. The second one may be a restart, while the
 * old connection is still open.
 */
public final class Registration {
    private final CoordinatorConfig config;
    private final CoordinatorHandshakes handshakes;
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Membership membership;
    private final Moves moves;
    private final Proposals proposals;
    private final LeaderMaintenance maintenance;
    private final LongSupplier now;
    private final WallClock clock;
    private final Consumer<String> journal;

    public Registration(
            CoordinatorConfig config,
            CoordinatorHandshakes handshakes,
            Metadata metadata,
            NodeStates nodeStates,
            Membership membership,
            Moves moves,
            Proposals proposals,
            LeaderMaintenance maintenance,
            LongSupplier now,
            WallClock clock,
            Consumer<String> journal) {
        this.config = config;
        this.handshakes = handshakes;
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.membership = membership;
        this.moves = moves;
        this.proposals = proposals;
        this.maintenance = maintenance;
        this.now = now;
        this.clock = clock;
        this.journal = journal;
    }

    public void register(long connection, NodeRegistration request, Consumer<Reply> respond) {
        proposals.submit(() -> membership.register(request, anotherIsAlive(request)), reply -> {
            if (!reply.isOk()) {
                refuse(request, reply, respond);
                return;
            }
            if (handshakes.isNode(connection)) {
                // If the connection has broken meanwhile, no later event would report that.
                registered(connection, request);
            }
            respond.accept(reply.with("epoch", metadata.view().epoch())
                    // The node may lead slots before its first heartbeat is answered.
                    .with("clock", clock.millis())
                    .with("format", Formats.CURRENT));
        });
    }

    /** A starting node exits if the cluster rejects it. A replaced leader must not do that because the node knows a later epoch. */
    private void refuse(NodeRegistration request, Reply refusal, Consumer<Reply> respond) {
        if (refusal.isError(ErrorCode.WRONG_CLUSTER)
                && request.directory().epoch() > metadata.view().epoch()) {
            proposals.confirm(refusal, respond);
        } else {
            respond.accept(refusal);
        }
    }

    private boolean anotherIsAlive(NodeRegistration request) {
        NodeStates.Node known = nodeStates.of(request.id());
        return known.connection >= 0
                && known.incarnation != request.incarnation()
                && now.getAsLong() - known.lastHeartbeatAt < config.nodeTimeoutNanos();
    }

    private void registered(long connection, NodeRegistration request) {
        String id = request.id();
        NodeStates.Node node = nodeStates.of(id);
        node.connection = connection;
        node.incarnation = request.incarnation();
        node.lastHeartbeatAt = now.getAsLong();
        node.epoch = 0;
        node.pingInFlight = false;
        node.reachableAtAddress = false;
        node.unhealthyReason = null;
        node.notAdmittedReason = null;
        node.failedPings = 0;
        node.stalled = false;
        node.awaitsReplica = false;
        node.mayLagUntil = Long.MIN_VALUE;
        node.unconnectedPeers.forget();
        node.storeState = request.directory().suspectScope();
        maintenance.registered(now.getAsLong());
        journal.accept(id + " registered from " + request.address());
    }

    /** Handles {@code ACTIVE}: the primaries have finished the recovery of these terms. */
    public void active(Request request, Consumer<Reply> respond) {
        List<SlotTerms.Entry> terms = SlotTerms.decode(request.requiredValue());
        proposals.submit(() -> membership.active(terms), respond);
    }

    /**
     * Handles {@code HAND_OVER}: a primary names in-sync followers as its successors. The block has a line for each,
     * such as {@code n2 0-100,205}.
     */
    public void handOff(Request request, Consumer<Reply> respond) {
        HandoffRequest handoff = HandoffRequest.parse(request.requiredValue());
        proposals.submit(() -> membership.handOff(request, handoff), respond);
    }

    /** Handles {@code PROMOTE}: a primary names slots whose pending replica set is in sync with it. */
    public void promote(Request request, Consumer<Reply> respond) {
        List<SlotTerms.Entry> terms = SlotTerms.decode(request.requiredValue());
        proposals.submit(
                () -> moves.promote(
                        request.argument(0), request.longOption(Option.INCARNATION, 0), terms),
                respond);
    }

    /** Handles {@code SLOT_SIZES}, which plans use as estimates. */
    public void sizes(Request request, Consumer<Reply> respond) {
        nodeStates.of(request.argument(0)).sizes = SlotSizes.decode(request.requiredValue());
        respond.accept(Reply.ok());
    }

    /** Handles {@code RELEASE}: a node names slots that it still has although no replica set includes it. */
    public void release(Request request, Consumer<Reply> respond) {
        List<SlotTerms.Entry> terms = SlotTerms.decode(request.requiredValue());
        String dataId = request.option(Option.DATA_ID);
        Disk disk = new Disk(request.argument(0), dataId == null ? "" : dataId);
        respond.accept(moves.release(disk, terms));
    }

    /** Handles a node that shuts down gracefully, so that the cluster does not wait for its timeout. */
    public void unregister(Request request, Consumer<Reply> respond) {
        String id = request.argument(0);
        long incarnation = request.longOption(Option.INCARNATION, nodeStates.of(id).incarnation);
        proposals.submit(
                () -> {
                    boolean same = nodeStates.of(id).incarnation == incarnation;
                    return new Decision(same ? membership.down(id) : List.of(), Reply.ok());
                },
                respond);
    }
}
