package io.ringkv.node.core.service.clients;

import io.ringkv.model.actor.Network;
import io.ringkv.model.keys.Glob;
import io.ringkv.model.message.Topic;
import io.ringkv.node.core.cluster.pubsub.Broker;
import io.ringkv.node.core.cluster.pubsub.LocalSubscribers;
import io.ringkv.node.core.cluster.pubsub.SubscriptionTable;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Executes the pub/sub commands and {@code MONITOR} for this node's clients. */
final class PubSubRequests {
    private static final Reply CLOSED = Reply.error(
            ErrorCode.CONNECTION_LOST, "the connection has closed; nothing was subscribed");

    /** {@code PUBSUB CHANNELS} may read this many bytes of its pattern. */
    private static final long MATCH_STEPS_MAX = 50_000_000;

    private final NodeConfig config;
    private final Broker broker;
    private final LocalSubscribers subscribers;

    private final Network network;

    PubSubRequests(NodeConfig config, Broker broker, Network network) {
        this.config = config;
        this.network = network;
        this.broker = broker;
        this.subscribers = broker.subscribers();
    }

    void request(long connection, Request request, Consumer<Reply> respond) {
        Args args = Args.of(request);
        switch (args.name()) {
            case "publish", "spublish" ->
                broker.publish(
                        args.message(),
                        reply -> respond.accept(
                                reply.isOk()
                                        ? ReplyHandlers.encode(
                                                request,
                                                out -> out.integer(
                                                        reply.longField(Broker.RECEIVERS, 0)))
                                        : reply));
            case "subscribe", "psubscribe", "ssubscribe" -> {
                List<Topic> topics = topics(args);
                subscribe(
                        connection,
                        request,
                        topics,
                        (topic, out) -> confirm(connection, args, topic.bytes(), out),
                        respond);
            }
            case "monitor" ->
                subscribe(
                        connection,
                        request,
                        List.of(Topic.MONITOR),
                        (topic, out) -> out.ok(),
                        respond);
            case "unsubscribe", "punsubscribe", "sunsubscribe" ->
                unsubscribe(connection, request, respond);
            default ->
                broker.whenReady(
                        () -> respond.accept(
                                ReplyHandlers.encode(request, out -> query(request, out))),
                        respond);
        }
    }

    private static Topic.Kind kind(Args args) {
        return switch (args.name()) {
            case "psubscribe", "punsubscribe" -> Topic.Kind.PATTERN;
            case "ssubscribe", "sunsubscribe", "pubsub|shardchannels", "pubsub|shardnumsub" ->
                Topic.Kind.SHARD_CHANNEL;
            default -> Topic.Kind.CHANNEL;
        };
    }

    private static List<Topic> topics(Args args) {
        return args.from(1).stream().map(name -> new Topic(kind(args), name)).toList();
    }

    /** Subscribes to all topics or to none, and replies once every living node knows them (rule P1). */
    void subscribe(
            long connection,
            Request request,
            List<Topic> topics,
            BiConsumer<Topic, RespWriter> confirmation,
            Consumer<Reply> respond) {
        Runnable subscribe = () -> {
            // The connection may have closed while this waited for the broker.
            Reply refusal =
                    network.client(connection) == null ? CLOSED : broker.table().refusal(topics);
            if (refusal != null) {
                respond.accept(refusal);
                return;
            }
            List<Topic> added = new ArrayList<>();
            Reply confirmations = ReplyHandlers.encode(
                    request,
                    out -> topics.forEach(topic -> {
                        if (subscribers.subscribe(
                                connection, topic, request.has(Option.FORWARDED))) {
                            added.add(topic);
                        }
                        confirmation.accept(topic, out);
                    }));
            broker.whenAnnounced(announced -> {
                if (announced.isError() && !added.isEmpty()) {
                    // Messages may be queued already, so the subscription cannot be refused any
                    // more.
                    subscribers.disconnect(
                            connection, "another node did not confirm its subscription");
                }
                respond.accept(withCounts(connection, confirmations));
            });
        };
        broker.whenReady(subscribe, respond);
    }

    /** Takes effect at once. The reply waits only so that receiver counts are exact afterwards. */
    private void unsubscribe(long connection, Request request, Consumer<Reply> respond) {
        Args args = Args.of(request);
        List<Topic> topics = args.count() > 1
                ? topics(args)
                : List.copyOf(subscribers.topics(connection, kind(args)));
        Reply confirmations = ReplyHandlers.encode(request, out -> {
            if (topics.isEmpty()) {
                confirm(connection, args, null, out);
            }
            for (Topic topic : topics) {
                subscribers.unsubscribe(connection, topic);
                confirm(connection, args, topic.bytes(), out);
            }
        });
        broker.whenAnnounced(announced -> respond.accept(withCounts(connection, confirmations)));
    }

    private void confirm(long connection, Args args, byte @Nullable [] name, RespWriter out) {
        out.push(3);
        out.bulk(args.name());
        out.bulkOrNil(name);
        out.integer(
                kind(args) == Topic.Kind.SHARD_CHANNEL
                        ? count(connection, Topic.Kind.SHARD_CHANNEL)
                        : count(connection, Topic.Kind.CHANNEL)
                                + count(connection, Topic.Kind.PATTERN));
    }

    private long count(long connection, Topic.Kind kind) {
        return subscribers.topics(connection, kind).size();
    }

    private Reply withCounts(long connection, Reply reply) {
        return new ClientState.Subscriptions(
                        count(connection, Topic.Kind.CHANNEL),
                        count(connection, Topic.Kind.PATTERN),
                        count(connection, Topic.Kind.SHARD_CHANNEL),
                        count(connection, Topic.Kind.MONITOR) > 0)
                .addTo(reply);
    }

    /** A client in cluster mode asks every node and adds the replies up, so it gets only this node's subscriptions. */
    private void query(Request request, RespWriter out) {
        Args args = Args.of(request);
        Predicate<String> members =
                request.has(Option.FORWARDED) ? config::isOfThisNode : member -> true;
        if (args.name().endsWith("numsub")) {
            out.array(2L * (args.count() - 2));
            for (byte[] channel : args.from(2)) {
                SubscriptionTable.Subscribers found =
                        broker.table().find(new Topic(kind(args), channel));
                out.bulk(channel);
                out.integer(found == null ? 0 : found.count(members));
            }
        } else if (args.name().endsWith("numpat")) {
            out.integer(names(Topic.Kind.PATTERN, members).count());
        } else {
            listChannels(args, members, out);
        }
    }

    private Stream<byte[]> names(Topic.Kind kind, Predicate<String> members) {
        return broker.table()
                .all(kind)
                .filter(each -> each.count(members) > 0)
                .map(each -> each.topic().bytes());
    }

    private void listChannels(Args args, Predicate<String> members, RespWriter out) {
        if (args.count() > 3) {
            out.error("ERR unknown subcommand or wrong number of arguments for '" + args.text(1)
                    + "'. Try PUBSUB HELP.");
            return;
        }
        Glob glob = new Glob(args.count() == 3 ? args.bytes(2) : new byte[] {'*'});
        List<byte[]> names = names(kind(args), members)
                .takeWhile(name -> glob.steps() < MATCH_STEPS_MAX)
                .filter(glob::matches)
                .toList();
        if (glob.steps() >= MATCH_STEPS_MAX) {
            out.error("ERR the pattern takes too long to match; use a simpler one");
        } else {
            out.array(names.size());
            names.forEach(out::bulk);
        }
    }
}
