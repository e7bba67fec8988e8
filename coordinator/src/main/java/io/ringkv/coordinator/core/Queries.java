package io.ringkv.coordinator.core;

import io.ringkv.coordinator.core.catalog.AccessWarnings;
import io.ringkv.coordinator.core.connection.CoordinatorHandshakes;
import io.ringkv.coordinator.core.group.FormatUpgrade;
import io.ringkv.coordinator.core.group.WaitingCoordinators;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.move.Colocator;
import io.ringkv.coordinator.core.status.ClusterStatus;
import io.ringkv.coordinator.core.status.SafeToStop;
import io.ringkv.model.actor.WallClock;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

/** Handles read-only queries from the current state of this coordinator. */
final class Queries {
    private final Metadata metadata;
    private final ClusterStatus status;
    private final SafeToStop safeToStop;
    private final CoordinatorHandshakes handshakes;
    private final FormatUpgrade formatUpgrade;
    private final WaitingCoordinators waitingCoordinators;
    private final AccessWarnings accessWarnings;
    private final Colocator colocator;
    private final WallClock clock;

    Queries(
            Metadata metadata,
            ClusterStatus status,
            SafeToStop safeToStop,
            CoordinatorHandshakes handshakes,
            FormatUpgrade formatUpgrade,
            WaitingCoordinators waitingCoordinators,
            AccessWarnings accessWarnings,
            Colocator colocator,
            WallClock clock) {
        this.clock = clock;
        this.colocator = colocator;
        this.waitingCoordinators = waitingCoordinators;
        this.accessWarnings = accessWarnings;
        this.metadata = metadata;
        this.safeToStop = safeToStop;
        this.status = status;
        this.handshakes = handshakes;
        this.formatUpgrade = formatUpgrade;
    }

    /** The part of {@code EXPLAIN} that needs no leader. */
    Reply placement(Request request) {
        return status.placement(request);
    }

    Reply handle(Request request) {
        View view = metadata.view().byNode();
        return switch (request.verb()) {
            case PING -> Reply.pong();
            case GET_NODES_FOR_KEY -> ViewReplies.nodesFor(view, request.slot());
            case LIST_NODES -> ViewReplies.nodes(view);
            case STATUS ->
                accessWarnings.addedTo(formatUpgrade.addedTo(waitingCoordinators.addedTo(
                        colocator.addedTo(metadata.catalog()
                                .settings()
                                .backups()
                                .addedTo(
                                        metadata.catalog().settings().addedTo(status.status()),
                                        clock.millis())))));
            case EXPLAIN -> status.explain(request);
            case SAFE_TO_STOP -> safeToStop.check(request.argument(0));
            case INFO -> handshakes.info();
            default ->
                request.verb().isData() && request.hasKey()
                        ? redirectToPrimary(view, request.slot())
                        : notServedHere(view, request.verb());
        };
    }

    private static Reply notServedHere(View view, Verb verb) {
        Reply refusal = Reply.error(ErrorCode.UNSUPPORTED, verb + " is not served by a coordinator")
                .with("role", "coordinator");
        return view.members().stream()
                .filter(Member::isUp)
                .findFirst()
                .map(node -> refusal.with("addr", node.address()))
                .orElse(refusal);
    }

    /** Names the key's primary, since a coordinator holds no data. */
    private static Reply redirectToPrimary(View view, int slot) {
        Member primary = view.primaryOf(slot);
        return primary == null
                ? ViewReplies.nodesFor(view, slot)
                : Reply.error(
                                ErrorCode.NOT_PRIMARY,
                                "a coordinator holds no data; ask the node that serves this key")
                        .with("node", primary.id())
                        .with("addr", primary.address())
                        .with("epoch", view.epoch())
                        .with("role", "coordinator");
    }
}
