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

import java.util.function.Consumer;

/** Dispatches each request to the component that handles it, or forwards it to the leading coordinator. */
final class RequestRouter {
    private final CoordinatorParts parts;

    RequestRouter(CoordinatorParts parts) {
        this.parts = parts;
    }

    void request(long connection, long sequence, Request request) {
        Consumer<Reply> respond = reply -> parts.network.sendReply(connection, sequence, reply);
        Verb verb = request.verb();
        if (verb.side() != Verb.Side.COORDINATOR && verb != Verb.STATUS) {
            respond.accept(handleLocally(connection, request));
        } else if (verb == Verb.INDEXES
                && parts.handshakes.isNode(connection)
                && parts.proposals.leading()) {
            handleAsLeader(request, respond);
        } else if (verb.role() == Verb.Role.NODE) {
            parts.nodeRequests.request(parts.now, connection, request, respond);
        } else if (parts.pauseDetector.wasRecentlyPaused(parts.now) && request.changes()) {
            respond.accept(PauseDetector.RETRY_ERROR);
        } else if (parts.proposals.leading()) {
            handleAsLeader(request, respond);
        } else {
            forwardToLeader(connection, request, respond);
        }
    }

    private Reply hello(long connection, Request request) {
        Hello hello = Hello.of(request);
        if (parts.handshakes.isOfMember(hello)) {
            parts.fullStop.onHello(parts.now, hello);
        }
        Reply reply = parts.handshakes.hello(connection, hello);
        if (parts.handshakes.isCoordinator(connection)) {
            parts.waitingCoordinators.onHello(request);
        }
        return reply;
    }

    /** Handles a request that needs no leader. */
    private Reply handleLocally(long connection, Request request) {
        return switch (request.verb()) {
            case HELLO -> hello(connection, request);
            case PING, INFO -> parts.queries.handle(request);
            case LIST_USERS -> UserReplies.list(parts.enforcedCatalog.catalog(), request);
            case GET_USERS ->
                UserReplies.fullTable(
                        parts.enforcedCatalog.catalog(),
                        parts.handshakes.isNode(connection)
                                || parts.handshakes.isCoordinator(connection));
            case SUBSCRIBE_VIEW -> {
                parts.subscribers.add(connection, parts.handshakes.isNode(connection));
                yield ViewReplies.view(viewFor(connection), 0);
            }
            case GET_VIEW ->
                parts.group.isStarting()
                        ? CoordinatorGroup.starting()
                        : ViewReplies.view(
                                viewFor(connection), request.longOption(Option.IF_NEWER, -1));
            default ->
                parts.group.isStarting()
                        ? CoordinatorGroup.starting()
                        : parts.queries.handle(request);
        };
    }

    private View viewFor(long connection) {
        View view = parts.metadata.view();
        return parts.handshakes.isNode(connection) ? view : view.byNode();
    }

    /** Handles a change, or a query about state that only the leader has. */
    private void handleAsLeader(Request request, Consumer<Reply> respond) {
        switch (request.verb()) {
            case STATUS, EXPLAIN, SAFE_TO_STOP -> respond.accept(query(request));
            case LIST_COORDINATORS -> respond.accept(parts.members.list());
            case ADD_COORDINATOR, REMOVE_COORDINATOR ->
                parts.members.change(parts.now, request, respond);
            case LIBRARIES, INDEXES, SET_CONFIG ->
                parts.catalogChanges.changeShared(parts.now, request, respond);
            case SET_USER, DELETE_USER -> parts.catalogChanges.change(parts.now, request, respond);
            default -> parts.operatorRequests.request(request, respond);
        }
    }

    /**
     * Forwards a request to the leader, at most once. Without a leader, {@code STATUS} and {@code LIST_COORDINATORS}
     * are handled locally.
     */
    private void forwardToLeader(long connection, Request request, Consumer<Reply> respond) {
        if (parts.handshakes.isCoordinator(connection)) {
            respond.accept(parts.group.redirect());
        } else if (request.verb() == Verb.STATUS && parts.group.isLeaderless(parts.now)) {
            respond.accept(parts.group.statusWithoutLeader());
        } else if (request.verb() == Verb.LIST_COORDINATORS
                && parts.group.isLeaderless(parts.now)) {
            respond.accept(parts.members.list());
        } else if (request.verb() == Verb.EXPLAIN && !parts.forwarding.knowsLeader()) {
            respond.accept(parts.queries.placement(request));
        } else {
            parts.forwarding.forward(parts.now, request, respond);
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
