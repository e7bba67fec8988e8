package io.ringkv.node.core;

import io.ringkv.model.access.UserReplies;
import io.ringkv.model.actor.NodesOnly;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.model.request.Hello;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.model.settings.BackupSchedule;
import io.ringkv.model.settings.Settings;
import io.ringkv.node.core.execution.background.ScriptKill;
import io.ringkv.node.core.execution.script.ScriptTable;
import io.ringkv.node.core.execution.write.BusyScripts;
import io.ringkv.node.core.request.forward.PeerScripts;
import io.ringkv.node.core.service.copy.LiveCopies;
import io.ringkv.node.core.service.scan.Flushes;
import io.ringkv.node.core.service.search.Searches;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.RequestParser;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.InvalidRequestException;

import java.util.function.Consumer;

/** Dispatches each request to the component of the node that handles it. */
final class RequestRouter {

    private final NodeParts parts;

    RequestRouter(NodeParts parts) {
        this.parts = parts;
    }

    void request(long now, long connection, long sequence, Request request) {
        if (RequestParser.accepts(request)) {
            parse(now, connection, sequence, request);
            return;
        }
        if (request.verb() == Verb.FORWARD) {
            receiveForwarded(now, connection, sequence, request);
            return;
        }
        Consumer<Reply> respond = reply -> parts.network.sendReply(connection, sequence, reply);

        parts.data.routeArrivals(now);
        switch (request.verb()) {
            case REPLICATE,
                    SYNC_SLOT,
                    SYNC_GROUP,
                    CONFIRM,
                    TAKE_OVER,
                    DIGEST,
                    FETCH_SLOT,
                    REPLY_CACHE -> parts.peerRequests.request(now, connection, sequence, request);
            case SCRIPT -> script(now, connection, sequence, request, respond);
            case LIBRARIES -> parts.requests.scripts.functions().request(request, respond);
            case SCAN, COUNT, DELETE_ALL, WAIT_SYNC ->
                scan(now, connection, sequence, ScanRequest.of(request));
            case CALL -> {
                if (Searches.serves(request)) {
                    parts.searches.call(now, connection, request, parts.catalog, respond);
                } else {
                    parts.clients.call(connection, sequence, request);
                }
            }
            case TRANSACTION -> parts.transactions.request(now, connection, sequence, request);
            case SEARCH -> {
                if (isNode(connection)) {
                    parts.searches.fromNode(now, request, respond);
                } else {
                    respond.accept(NodesOnly.refusal(request.verb()));
                }
            }
            case BACKUP -> {
                if (BackupSchedule.isControlledBy(request)) {
                    parts.backupSchedule.request(now, request, respond);
                } else if (LiveCopies.serves(request)) {
                    parts.liveCopies.request(now, connection, isNode(connection), request, respond);
                } else {
                    parts.backups.request(now, connection, sequence, request);
                }
            }
            case FOLLOW -> parts.subscriptions.request(now, connection, sequence, request);
            case HELLO -> {
                parts.handshakes.hello(now, connection, sequence, Hello.of(request));
                if (isNode(connection)) {
                    parts.clients.inboundPeersChanged();
                }
            }
            case PROBE ->
                parts.probes.request(now, connection, sequence, isServer(connection), request);
            case GOSSIP -> respond.accept(parts.gossip.handle(now, isNode(connection), request));
            case SET_USER, DELETE_USER -> parts.catalog.change(now, connection, sequence, request);
            case SET_CONFIG -> {
                Reply refusal = Settings.concernsBackups(request)
                        ? parts.backupSchedule.refusal(request)
                        : null;
                if (refusal == null) {
                    parts.catalog.change(now, connection, sequence, request);
                } else {
                    respond.accept(refusal);
                }
            }
            case MESSAGES, CANCEL_WAIT, TRACK, CLIENTS ->
                parts.clients.request(connection, sequence, request);
            case GET_USERS ->
                respond.accept(
                        UserReplies.fullTable(parts.catalog.catalog(), isServer(connection)));
            case REPAIR -> respond.accept(parts.repair.handle(now, request));
            case GET_VIEW ->
                respond.accept(ViewReplies.view(
                                viewFor(connection), request.longOption(Option.IF_NEWER, -1))
                        .with("node", parts.config.node())
                        .with("cluster-port", parts.config.clusterPort()));
            default -> respond.accept(simpleReply(now, request));
        }
    }

    private void script(
            long now, long connection, long sequence, Request request, Consumer<Reply> respond) {
        boolean isFromNode = isNode(connection);
        if (ScriptKill.isKillRequest(request)) {
            // The script may precede this in the same pipeline.
            parts.frameSender.flush();
            parts.scriptKill.request(now, connection, sequence, request);
        } else if (BusyScripts.isAnnouncement(request) && isFromNode) {
            parts.busyScripts.receive(now, request);
            respond.accept(Reply.ok());
        } else if (ScriptTable.isReset(request) && !isFromNode) {
            respond.accept(NodesOnly.refusal(request.verb()));
        } else if (PeerScripts.isPinRequest(request) && isFromNode) {
            respond.accept(parts.requests.scripts.pinned().request(connection, request));
        } else {
            parts.requests.scripts.request(request, respond);
        }
    }

    private void scan(long now, long connection, long sequence, ScanRequest request) {
        if (Flushes.needsTransaction(request)) {
            parts.data.admit(now, connection, sequence, Flushes.transactionOf(request), null);
        } else {
            parts.scans.request(now, connection, sequence, request, parts.clients::flushed);
        }
    }

    private View viewFor(long connection) {
        if (parts.handshakes.isCoordinator(connection)) {
            return parts.views.durableView();
        }
        return isServer(connection) ? parts.views.view() : parts.views.view().byNode();
    }

    /** Only a caller without a codec passes a request on keys as text. */
    private void parse(long now, long connection, long sequence, Request request) {
        try {
            data(now, connection, sequence, parts.parser.parse(request, null));
        } catch (InvalidRequestException e) {
            parts.network.sendReply(connection, sequence, e.reply());
        }
    }

    void data(long now, long connection, long sequence, DataRequest request) {
        if (request.blocks()) {
            parts.data.routeArrivals(now);
            parts.clients.block(now, connection, sequence, request);
        } else {
            parts.data.admit(
                    now, connection, sequence, parts.clients.withWriter(connection, request), null);
        }
    }

    private void receiveForwarded(long now, long connection, long sequence, Request frame) {
        if (!isNode(connection)) {
            parts.network.sendReply(connection, sequence, NodesOnly.refusal(frame.verb()));
        } else {
            parts.frameReceiver.receive(now, connection, sequence, frame, parts.data::admit);
        }
    }

    private Reply simpleReply(long now, Request request) {
        return switch (request.verb()) {
            case PING -> Reply.pong();
            case LIST_USERS -> UserReplies.list(parts.catalog.catalog(), request);
            case STATS, INFO -> parts.backupSchedule.addStats(parts.info.stats());
            case EXPLAIN -> parts.info.explain(request);
            case STATUS -> {
                Settings settings = parts.catalog.catalog().settings();
                Reply status = parts.status
                        .status()
                        .with("cross-slot", settings.crossSlot().toString());
                yield parts.backupSchedule.addedTo(now, settings.addedTo(status));
            }
            case LIST_NODES -> ViewReplies.nodes(parts.views.view());
            case GET_NODES_FOR_KEY -> ViewReplies.nodesFor(parts.views.view(), request.slot());
            default -> ViewReplies.coordinatorOnlyError(parts.views.view(), request.verb());
        };
    }

    private boolean isNode(long connection) {
        return parts.handshakes.inboundPeer(connection) != null;
    }

    /** Whether the connection belongs to a node or coordinator that has completed its handshake. */
    private boolean isServer(long connection) {
        return isNode(connection) || parts.handshakes.isCoordinator(connection);
    }
}
