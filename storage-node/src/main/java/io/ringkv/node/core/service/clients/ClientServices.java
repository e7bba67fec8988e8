package io.ringkv.node.core.service.clients;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.ClientInfo;
import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.NodesOnly;
import io.ringkv.model.message.KeyEvents;
import io.ringkv.model.message.Topic;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.Handshakes;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.pubsub.Broker;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.maintenance.Expiries;
import io.ringkv.node.core.execution.script.ReadKeys;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.service.blocking.BlockedClients;
import io.ringkv.node.core.service.blocking.WaitQueues;
import io.ringkv.node.core.service.scan.Flushes;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import java.util.List;
import java.util.function.Consumer;

/**
 * Builds and wires what this node does for connections instead of for keys: blocking commands, subscriptions, client-side
 * caches and the {@code CLIENT} commands. It dispatches their requests and events.
 */
public final class ClientServices implements Service, StatsSource {
    private final Network network;
    private final Handshakes handshakes;
    private final RequestPath requests;
    private final Broker broker;
    private final Expiries expiries;
    private final WaitQueues waitQueues;
    private final BlockedClients blocked;
    private final TrackedKeys trackedKeys;
    private final ClientCaches caches;
    private final InvalidationFences fences;
    private final PubSubRequests pubSub;
    private final ClientDirectory directory;
    private KeyEvents keyEvents = KeyEvents.NONE;

    public ClientServices(
            NodeConfig config,
            NodePorts ports,
            ClusterLinks cluster,
            LocalSlots storage,
            RequestPath requests,
            OperationReplies replies,
            Expiries expiries) {
        this.broker = cluster.broker();
        this.handshakes = cluster.handshakes();
        RoleTable roles = storage.roles();
        this.network = ports.network();
        this.requests = requests;
        this.expiries = expiries;
        this.waitQueues = new WaitQueues(
                config,
                ports,
                roles,
                requests,
                replies,
                cluster.clock(),
                handshakes::isCurrentPeer,
                this::wakeLocal);
        this.blocked = new BlockedClients(
                config,
                ports,
                cluster,
                requests.data,
                waitQueues,
                requests.ownIds,
                requests.lastCommits);
        this.trackedKeys = new TrackedKeys(
                network,
                roles,
                storage.rows(),
                ports.memory(),
                this::invalidateLocal,
                expiries::expirePromptly);
        this.caches =
                new ClientCaches(config, ports, cluster.views(), cluster.peers(), trackedKeys);
        this.fences = new InvalidationFences(cluster.peers(), caches);
        this.pubSub = new PubSubRequests(config, broker, network);
        this.directory = new ClientDirectory(config, network, cluster.peers(), blocked);
        replies.sendLocalRepliesTo(blocked::onReply);
        replies.filterScriptReplies(caches::trackScripts);
        replies.onBatchExecuted(this::executed);
        requests.writes.commands.admitWaitersWith(waitQueues);
        requests.writes.log.onKeyChanged(this::keyChanged);
        requests.writes.internal.onFlush(flushed -> allKeysChanged());
        broker.subscribers().invalidateWith(caches::send);
        cluster.peers().listen(broker);
        cluster.peers().listen(blocked);
        cluster.peers().listen(caches);
    }

    private void wakeLocal(Push push) {
        blocked.wake(push, null);
    }

    private void invalidateLocal(Push push) {
        caches.invalidate(push);
    }

    private void keyChanged(PrimaryRole role, Key key, Row row, boolean keepsExpiry, long writer) {
        waitQueues.keyChanged(key, row);
        trackedKeys.keyChanged(key, writer);
        expiries.keyChanged(role, key, row, keepsExpiry);
        if (!keyEvents.isEmpty()) {
            broker.mayHavePublished();
        }
        if (broker.table().count(Topic.Kind.KEY_PREFIX) > 0) {
            broker.publishOrReportGap(Message.invalidation(key.bytes(), writer), () -> {});
        }
    }

    private void allKeysChanged() {
        waitQueues.allKeysChanged();
        trackedKeys.invalidateAll();
        if (broker.table().count(Topic.Kind.KEY_PREFIX) > 0) {
            broker.publishOrReportGap(Message.invalidationOfAllKeys(), () -> {});
        }
    }

    private void executed(BatchAction batch) {
        if (Flushes.isFlush(batch)) {
            flushed();
        }
    }

    /** A client of this node has deleted all keys of a database. */
    public void flushed() {
        caches.announceFlush();
    }

    /** See {@link ClientCaches#withWriter}. */
    public DataRequest withWriter(long connection, DataRequest request) {
        return caches.withWriter(connection, request);
    }

    /** Lets a client wait in a blocking command. */
    public void block(long now, long connection, long sequence, DataRequest request) {
        CommandAction command = (CommandAction) request.action();
        blocked.add(
                now,
                connection,
                sequence,
                command,
                request.route(),
                request.origin().tracksKeys()
                        ? caches.ofBlockingRead(connection, request.database(), command.keys())
                        : null);
    }

    /** Executes a command that concerns connections. */
    public void call(long connection, long sequence, Request call) {
        Consumer<Reply> respond = reply -> network.sendReply(connection, sequence, reply);
        switch (Args.of(call).name()) {
            case "client|list", "client|kill", "client|unblock", "client|pause", "client|unpause" ->
                directory.request(connection, call, respond);
            case "ping" -> {
                if (caches.receivesInvalidations(connection)) {
                    fences.add(() -> respond.accept(Reply.ok()));
                } else {
                    respond.accept(Reply.ok());
                }
            }
            case "reset" -> {
                caches.disable(connection);
                broker.subscribers().unsubscribeAll(connection);
                respond.accept(Reply.ok());
            }
            case "client|tracking" -> setTracking(connection, call, respond);
            default -> pubSub.request(connection, call, respond);
        }
    }

    private void setTracking(long connection, Request call, Consumer<Reply> respond) {
        Tracking options;
        try {
            options = Tracking.parse(Args.of(call));
        } catch (RespException e) {
            respond.accept(Reply.error(ErrorCode.COMMAND_FAILED, e.error()));
            return;
        }
        if (options == null) {
            caches.disable(connection);
            List.copyOf(broker.subscribers().topics(connection, Topic.Kind.KEY_PREFIX))
                    .forEach(prefix -> broker.subscribers().unsubscribe(connection, prefix));
            respond.accept(Reply.ok());
            return;
        }
        long receiver =
                options.redirect() == 0 ? connection : network.connectionOf(options.redirect());
        if (receiver < 0) {
            respond.accept(Reply.error(
                    ErrorCode.COMMAND_FAILED,
                    "ERR The client ID you want redirect to does not exist on this node"));
            return;
        }
        List<Topic> prefixes = options.prefixes().stream()
                .map(prefix -> new Topic(Topic.Kind.KEY_PREFIX, prefix))
                .toList();
        pubSub.subscribe(connection, call, prefixes, (prefix, out) -> {}, reply -> {
            ClientInfo client = network.client(connection);
            if (reply.isOk() && client != null) {
                caches.enable(client, receiver, options);
                if (call.has(Option.READ_KEYS)) {
                    caches.send(connection, Message.invalidationOfAllKeys());
                }
            }
            respond.accept(reply);
        });
    }

    /** Takes a verb between nodes, or the {@code TRACK} of a client's session. */
    public void request(long connection, long sequence, Request request) {
        if (InvalidationFences.isFence(request) && handshakes.inboundPeer(connection) != null) {
            // The invalidations of broadcast mode travel with the messages, on other connections.
            broker.whenAnnounced(reply -> network.sendReply(connection, sequence, reply));
        } else {
            network.sendReply(connection, sequence, replyTo(connection, request));
        }
    }

    private Reply replyTo(long connection, Request request) {
        InboundPeer peer = handshakes.inboundPeer(connection);
        if (request.verb() == Verb.TRACK && caches.isTracking(connection)) {
            caches.track(connection, request.database(), keys(request));
            return Reply.ok();
        }
        if (peer == null) {
            return NodesOnly.refusal(request.verb());
        }
        return switch (request.verb()) {
            case MESSAGES -> broker.receive(peer, request);
            case CLIENTS -> directory.fromPeer(request);
            case TRACK -> {
                if (request.has(Option.FLUSH)) {
                    caches.flushed();
                } else if (request.has(Option.READ_KEYS)) {
                    trackedKeys.trackAfterRead(
                            connection,
                            request.database(),
                            ReadKeys.decode(request.requiredValue()));
                } else {
                    keys(request)
                            .forEach(key -> trackedKeys.track(connection, request.database(), key));
                }
                yield Reply.ok();
            }
            default -> {
                waitQueues.cancel(connection, request.longOption(Option.POS, 0));
                yield Reply.ok();
            }
        };
    }

    private static List<byte[]> keys(Request track) {
        return RespValue.parse(track.requiredValue()).elements().stream()
                .map(RespValue::bytes)
                .toList();
    }

    /** Takes a push of a primary. Returns false if it is not for this class. */
    public boolean push(Peer primary, Push push) {
        switch (push.event()) {
            case Push.WAKE -> blocked.wake(push, primary);
            case Push.INVALIDATE -> caches.invalidate(push);
            default -> {
                return false;
            }
        }
        return true;
    }

    public void cancelWait(long connection) {
        blocked.cancel(connection);
    }

    public void clientDisconnected(long connection) {
        blocked.cancel(connection);
        broker.subscribers().unsubscribeAll(connection);
        caches.disconnected(connection);
    }

    /** Another node's connection to this one has closed, or was replaced. */
    public void inboundPeersChanged() {
        waitQueues.peersChanged();
        trackedKeys.retainConnections(handshakes::isCurrentPeer);
    }

    public void catalogChanged(Catalog catalog) {
        keyEvents = catalog.settings().keyEvents();
        requests.writes.messages.setKeyEvents(keyEvents);
        blocked.use(catalog.settings());
        broker.subscribers().catalogChanged();
    }

    public void viewAdopted(long now) {
        waitQueues.viewAdopted();
        trackedKeys.viewAdopted();
        requests.writes.messages.publishCommitted();
        broker.tick(now);
    }

    @Override
    public void tick(long now) {
        broker.tick(now);
        waitQueues.tick(now);
        blocked.tick(now);
        caches.tick();
        if (keyEvents.has(KeyEvents.EXPIRED) || broker.table().count(Topic.Kind.KEY_PREFIX) > 0) {
            expiries.expirePromptly();
        }
    }

    @Override
    public boolean hasPendingWork() {
        return broker.hasPendingWork()
                || waitQueues.hasPendingWork()
                || blocked.hasPendingWork()
                || caches.hasPendingWork()
                || fences.hasPendingWork();
    }

    /** Pops for the clients that this turn's writes have woken, so that both are replicated together. */
    @Override
    public void beginTurnEnd(long now) {
        waitQueues.wakeForChanges(now);
        blocked.attempt(now);
    }

    @Override
    public void endTurn(long now) {
        requests.writes.messages.publishCommitted();
        caches.endTurn();
        fences.endTurn();
        broker.endTurn(now);
    }

    @Override
    public Reply addStats(Reply stats) {
        Reply counts = caches.addStats(blocked.addStats(broker.addStats(stats)));
        return keyEvents.isEmpty()
                ? counts
                : counts.withItem(Item.of(KeyEvents.NAME, keyEvents.toString()));
    }
}
