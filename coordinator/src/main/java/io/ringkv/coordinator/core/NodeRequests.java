package io.ringkv.coordinator.core;

import io.ringkv.coordinator.core.connection.CoordinatorHandshakes;
import io.ringkv.coordinator.core.group.CoordinatorGroup;
import io.ringkv.coordinator.core.group.RebuildViewCollector;
import io.ringkv.coordinator.core.membership.Heartbeats;
import io.ringkv.coordinator.core.membership.Registration;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.Proposals;
import io.ringkv.coordinator.core.metadata.RegistrationValidator;
import io.ringkv.model.actor.NodesOnly;
import io.ringkv.model.request.Heartbeat;
import io.ringkv.model.request.NodeRegistration;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Dispatches the requests of storage nodes. Only the leader handles them, since most of what nodes report is not in the
 * log. Any other coordinator redirects the node to the leader.
 */
final class NodeRequests {
    private final Metadata metadata;
    private final CoordinatorHandshakes handshakes;
    private final Proposals proposals;
    private final CoordinatorGroup group;
    private final Registration registration;
    private final Heartbeats heartbeats;
    private final Supplier<@Nullable RebuildViewCollector> rebuilding;

    NodeRequests(
            Metadata metadata,
            CoordinatorHandshakes handshakes,
            Proposals proposals,
            CoordinatorGroup group,
            Registration registration,
            Heartbeats heartbeats,
            Supplier<@Nullable RebuildViewCollector> rebuilding) {
        this.metadata = metadata;
        this.handshakes = handshakes;
        this.proposals = proposals;
        this.group = group;
        this.registration = registration;
        this.heartbeats = heartbeats;
        this.rebuilding = rebuilding;
    }

    void request(long now, long connection, Request request, Consumer<Reply> respond) {
        if (!handshakes.isNode(connection)) {
            respond.accept(NodesOnly.refusal(request.verb()));
            return;
        }
        if (!proposals.leading()) {
            respond.accept(group.redirect());
            return;
        }
        switch (request.verb()) {
            case REGISTER_NODE -> register(connection, request, respond);
            case HEARTBEAT -> heartbeats.heartbeat(now, connection, Heartbeat.of(request), respond);
            case HAND_OVER -> registration.handOff(request, respond);
            case ACTIVE -> registration.active(request, respond);
            case PROMOTE -> registration.promote(request, respond);
            case SLOT_SIZES -> registration.sizes(request, respond);
            case RELEASE -> registration.release(request, respond);
            default -> registration.unregister(request, respond);
        }
    }

    private void register(long connection, Request request, Consumer<Reply> respond) {
        RebuildViewCollector collector = rebuilding.get();
        Reply refusal = RegistrationValidator.refusal(request);
        if (refusal != null) {
            respond.accept(refusal);
        } else if (collector != null) {
            respond.accept(collector.register(request));
        } else if (!metadata.created()) {
            respond.accept(Proposals.NOT_CREATED);
        } else {
            registration.register(connection, NodeRegistration.of(request), respond);
        }
    }
}
