package io.ringkv.coordinator.core;

import io.ringkv.coordinator.core.group.CoordinatorGroup;
import io.ringkv.coordinator.core.group.RebuildViewCollector;
import io.ringkv.model.access.UserReplies;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.model.request.Hello;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.View;

/** Dispatches each request to the component that handles it, or forwards it to the leading coordinator. */
final class RequestRouter {
    private final CoordinatorParts parts;

    RequestRouter(CoordinatorParts parts) {
        this.parts = parts;
    }

    void request(long connection, long sequence, Request request) {
        Verb verb = request.verb();
        if (verb.side() != Verb.Side.COORDINATOR && verb != Verb.STATUS) {
            handleLocally(connection, sequence, request);
        } else if (verb == Verb.INDEXES
                && parts.handshakes.isNode(connection)
                && parts.proposals.leading()) {
            handleAsLeader(connection, sequence, request);
        } else if (verb.role() == Verb.Role.NODE) {
            parts.nodeRequests.request(parts.now, connection, sequence, request);
        } else if (parts.pauseDetector.wasRecentlyPaused(parts.now) && request.changes()) {
            parts.network.sendReply(connection, sequence, PauseDetector.RETRY_ERROR);
        } else if (parts.proposals.leading()) {
            handleAsLeader(connection, sequence, request);
        } else {
            forwardToLeader(connection, sequence, request);
        }
    }

    /** Handles a request that needs no leader. */
    private void handleLocally(long connection, long sequence, Request request) {
        switch (request.verb()) {
            case HELLO -> {
                Hello hello = Hello.of(request);
                if (parts.handshakes.isOfMember(hello)) {
                    parts.fullStop.onHello(parts.now, hello);
                }
                parts.handshakes.hello(connection, sequence, hello);
                if (parts.handshakes.isCoordinator(connection)) {
                    parts.waitingCoordinators.onHello(request);
                }
            }
            case PING, INFO ->
                parts.network.sendReply(connection, sequence, parts.queries.handle(request));
            case LIST_USERS ->
                parts.network.sendReply(
                        connection,
                        sequence,
                        UserReplies.list(parts.enforcedCatalog.catalog(), request));
            case GET_USERS ->
                parts.network.sendReply(
                        connection,
                        sequence,
                        UserReplies.fullTable(
                                parts.enforcedCatalog.catalog(),
                                parts.handshakes.isNode(connection)
                                        || parts.handshakes.isCoordinator(connection)));
            case SUBSCRIBE_VIEW -> {
                parts.subscribers.add(connection, parts.handshakes.isNode(connection));
                parts.network.sendReply(
                        connection, sequence, ViewReplies.view(viewFor(connection), 0));
            }
            case GET_VIEW ->
                parts.network.sendReply(
                        connection,
                        sequence,
                        parts.group.isStarting()
                                ? CoordinatorGroup.starting()
                                : ViewReplies.view(
                                        viewFor(connection),
                                        request.longOption(Option.IF_NEWER, -1)));
            default ->
                parts.network.sendReply(
                        connection,
                        sequence,
                        parts.group.isStarting()
                                ? CoordinatorGroup.starting()
                                : parts.queries.handle(request));
        }
    }

    private View viewFor(long connection) {
        View view = parts.metadata.view();
        return parts.handshakes.isNode(connection) ? view : view.byNode();
    }

    /** Handles a change, or a query about state that only the leader has. */
    private void handleAsLeader(long connection, long sequence, Request request) {
        switch (request.verb()) {
            case STATUS, EXPLAIN, SAFE_TO_STOP ->
                parts.network.sendReply(connection, sequence, query(request));
            case LIST_COORDINATORS ->
                parts.network.sendReply(connection, sequence, parts.members.list());
            case ADD_COORDINATOR, REMOVE_COORDINATOR ->
                parts.members.change(
                        parts.now,
                        request,
                        reply -> parts.network.sendReply(connection, sequence, reply));
            case LIBRARIES, INDEXES, SET_CONFIG ->
                parts.catalogChanges.changeShared(
                        parts.now,
                        request,
                        reply -> parts.network.sendReply(connection, sequence, reply));
            case SET_USER, DELETE_USER ->
                parts.catalogChanges.change(
                        parts.now,
                        request,
                        reply -> parts.network.sendReply(connection, sequence, reply));
            default -> parts.operatorRequests.request(connection, sequence, request);
        }
    }

    /**
     * Forwards a request to the leader, at most once. Without a leader, {@code STATUS} and {@code LIST_COORDINATORS}
     * are handled locally.
     */
    private void forwardToLeader(long connection, long sequence, Request request) {
        if (parts.handshakes.isCoordinator(connection)) {
            parts.network.sendReply(connection, sequence, parts.group.redirect());
        } else if (request.verb() == Verb.STATUS && parts.group.isLeaderless(parts.now)) {
            parts.network.sendReply(connection, sequence, parts.group.statusWithoutLeader());
        } else if (request.verb() == Verb.LIST_COORDINATORS
                && parts.group.isLeaderless(parts.now)) {
            parts.network.sendReply(connection, sequence, parts.members.list());
        } else if (request.verb() == Verb.EXPLAIN && !parts.forwarding.knowsLeader()) {
            parts.network.sendReply(connection, sequence, parts.queries.placement(request));
        } else {
            parts.forwarding.forward(parts.now, connection, sequence, request);
        }
    }

    private Reply query(Request request) {
        if (request.verb() == Verb.STATUS && parts.fullStop.isPending()) {
            return parts.fullStop.status();
        }
        RebuildViewCollector collector = parts.rebuilding();
        return collector != null && request.verb() == Verb.STATUS
                ? collector.status()
                : parts.queries.handle(request);
    }
}
