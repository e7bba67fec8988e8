package io.ringkv.node.core.cluster.pubsub;

import io.ringkv.model.access.AclCommand;
import io.ringkv.model.access.User;
import io.ringkv.model.actor.ClientInfo;
import io.ringkv.model.actor.Network;
import io.ringkv.model.message.Topic;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.RedisCommands;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;

/** The connections of this node that have subscriptions, and the delivery of messages to them. */
public final class LocalSubscribers {
    private static final class Subscriber {
        final Map<Topic.Kind, Set<Topic>> topics = new EnumMap<>(Topic.Kind.class);

        /** Whether the client has a connection to every node, and so wants only this node's keyspace notifications. */
        boolean isInClusterMode;
    }

    private final Network network;
    private final SubscriptionTable table;
    private final ObjIntConsumer<Topic> announce;
    private final Map<Long, Subscriber> byConnection = new LinkedHashMap<>();
    private BiConsumer<Long, Message> invalidate;

    /** @param announce tells the other nodes the new number of a topic's subscribers */
    LocalSubscribers(Network network, SubscriptionTable table, ObjIntConsumer<Topic> announce) {
        this.network = network;
        this.table = table;
        this.announce = announce;
        this.invalidate = network::deliver;
    }

    /** Sets how invalidations reach the client of a connection, which may have redirected them. */
    public void invalidateWith(BiConsumer<Long, Message> action) {
        invalidate = action;
    }

    int count() {
        return byConnection.size();
    }

    /** Returns a connection's topics of one kind, oldest first. */
    public Set<Topic> topics(long connection, Topic.Kind kind) {
        Subscriber subscriber = byConnection.get(connection);
        return subscriber == null
                ? Collections.emptySet()
                : subscriber.topics.getOrDefault(kind, Collections.emptySet());
    }

    /** Returns false if the connection had this subscription already. */
    public boolean subscribe(long connection, Topic topic, boolean isInClusterMode) {
        Subscriber subscriber = byConnection.computeIfAbsent(connection, any -> new Subscriber());
        subscriber.isInClusterMode = isInClusterMode;
        boolean isNew = subscriber
                .topics
                .computeIfAbsent(topic.kind(), any -> new LinkedHashSet<>(2))
                .add(topic);
        if (isNew) {
            announce.accept(topic, table.setLocal(topic, connection, true));
        }
        return isNew;
    }

    public void unsubscribe(long connection, Topic topic) {
        Subscriber subscriber = byConnection.get(connection);
        Set<Topic> topics = topics(connection, topic.kind());
        if (subscriber != null && topics.contains(topic)) {
            topics.remove(topic);
            announce.accept(topic, table.setLocal(topic, connection, false));
            if (subscriber.topics.values().stream().allMatch(Set::isEmpty)) {
                byConnection.remove(connection);
            }
        }
    }

    public void unsubscribeAll(long connection) {
        Subscriber subscriber = byConnection.remove(connection);
        if (subscriber != null) {
            subscriber
                    .topics
                    .values()
                    .forEach(topics -> topics.forEach(topic ->
                            announce.accept(topic, table.setLocal(topic, connection, false))));
        }
    }

    void deliver(
            Message message,
            List<SubscriptionTable.Subscribers> matching,
            boolean isFromOtherNode) {
        boolean isForOneNode = isFromOtherNode
                && (message.kind() == Message.Kind.KEY_EVENT
                        || message.kind() == Message.Kind.MONITORED
                        || message.kind() == Message.Kind.INVALIDATION);
        for (SubscriptionTable.Subscribers each : matching) {
            Message received = each.topic.kind() == Topic.Kind.PATTERN
                    ? message.matchedBy(each.topic.bytes())
                    : message;
            for (long connection : each.connections) {
                if (isForOneNode
                        && Objects.requireNonNull(byConnection.get(connection)).isInClusterMode) {
                    continue;
                }
                if (message.kind() == Message.Kind.INVALIDATION) {
                    invalidate.accept(connection, received);
                } else {
                    network.deliver(connection, received);
                }
            }
        }
    }

    /** Call this method if the subscribers of this node may have missed messages. */
    void gap(String reason) {
        disconnect(byConnection.keySet(), reason);
    }

    /** Closing is the only way to tell a Redis client that it must subscribe again, and distrust what it has cached. */
    void disconnect(Set<Long> connections, String reason) {
        List.copyOf(connections).forEach(connection -> disconnect(connection, reason));
    }

    public void disconnect(long connection, String reason) {
        unsubscribeAll(connection);
        network.disconnect(connection, "it is a subscriber, and " + reason);
    }

    /** Disconnects the clients whose users may no longer have one of their subscriptions. */
    public void catalogChanged() {
        Set<Long> denied = new LinkedHashSet<>();
        byConnection.forEach((connection, subscriber) -> {
            ClientInfo client = network.client(connection);
            if (client != null
                    && !subscriber.topics.values().stream()
                            .flatMap(Set::stream)
                            .allMatch(topic -> isAllowed(client.user(), topic))) {
                denied.add(connection);
            }
        });
        disconnect(denied, "its user has lost a permission");
    }

    private static boolean isAllowed(@Nullable User user, Topic topic) {
        if (user == null) {
            return false;
        }
        String name = switch (topic.kind()) {
            case CHANNEL -> "subscribe";
            case SHARD_CHANNEL -> "ssubscribe";
            case PATTERN -> "psubscribe";
            case KEY_PREFIX -> "client|tracking";
            case MONITOR -> "monitor";
        };
        AclCommand command =
                Objects.requireNonNull(RedisCommands.TABLE.named(name)).acl();
        // As in Redis, a subscription outlasts the permission for its command. But a selector that
        // only lets the user publish to a channel must not keep it subscribed.
        return user.allows(permissions -> (user.selectors().isEmpty() || permissions.may(command))
                && switch (topic.kind()) {
                    case CHANNEL, SHARD_CHANNEL -> permissions.mayUseChannel(topic.bytes(), false);
                    case PATTERN -> permissions.mayUseChannel(topic.bytes(), true);
                    case KEY_PREFIX -> permissions.mayUsePrefix(topic.bytes(), true, false);
                    case MONITOR -> permissions.may(command);
                });
    }
}
