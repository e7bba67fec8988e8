package io.ringkv.coordinator.core;

import io.ringkv.coordinator.core.connection.CoordinatorHandshakes;
import io.ringkv.coordinator.core.group.CoordinatorGroup;
import io.ringkv.coordinator.core.group.RebuildViewCollector;
import io.ringkv.coordinator.core.membership.Heartbeats;
import io.ringkv.coordinator.core.membership.Registration;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.Proposals;
import io.ringkv.coordinator.core.metadata.RegistrationValidator;
import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.NodesOnly;
import io.ringkv.model.request.Heartbeat;
import io.ringkv.model.request.NodeRegistration;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/**
 * Dispatches the requests of storage nodes. Only the leader handles them, since most of what nodes report is not in the
 * log. Any other coordinator redirects the node to the leader.
 */
final class NodeRequests {
    private final Network network;
    private final Metadata metadata;
    private final CoordinatorHandshakes handshakes;
    private final Proposals proposals;
    private final CoordinatorGroup group;
    private final Registration registration;
    private final Heartbeats heartbeats;
    private final Supplier<@Nullable RebuildViewCollector> rebuilding;

    NodeRequests(
            Network network,
            Metadata metadata,
            CoordinatorHandshakes handshakes,
            Proposals proposals,
            CoordinatorGroup group,
            Registration registration,
            Heartbeats heartbeats,
            Supplier<@Nullable RebuildViewCollector> rebuilding) {
        this.network = network;
        this.metadata = metadata;
        this.handshakes = handshakes;
        this.proposals = proposals;
        this.group = group;
        this.registration = registration;
        this.heartbeats = heartbeats;
        this.rebuilding = rebuilding;
    }

    void request(long now, long connection, long sequence, Request request) {
        if (!handshakes.isNode(connection)) {
            network.sendReply(connection, sequence, NodesOnly.refusal(request.verb()));
            return;
        }
        if (!proposals.leading()) {
            network.sendReply(connection, sequence, group.redirect());
            return;
        }
        switch (request.verb()) {
            case REGISTER_NODE -> register(connection, sequence, request);
            case HEARTBEAT ->
                heartbeats.heartbeat(now, connection, sequence, Heartbeat.of(request));
            case HAND_OVER -> registration.handOff(connection, sequence, request);
            case ACTIVE -> registration.active(connection, sequence, request);
            case PROMOTE -> registration.promote(connection, sequence, request);
            case SLOT_SIZES -> registration.sizes(connection, sequence, request);
            case RELEASE -> registration.release(connection, sequence, request);
            default -> registration.unregister(connection, sequence, request);
        }
    }

    private void register(long connection, long sequence, Request request) {
        RebuildViewCollector collector = rebuilding.get();
        Reply refusal = RegistrationValidator.refusal(request);
        if (refusal != null) {
            network.sendReply(connection, sequence, refusal);
        } else if (collector != null) {
            collector.register(connection, sequence, request);
        } else if (!metadata.created()) {
            network.sendReply(connection, sequence, Proposals.NOT_CREATED);
        } else {
            registration.register(connection, sequence, NodeRegistration.of(request));
        }
    }
}
