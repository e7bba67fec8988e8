package io.ringkv.node.core.pubsub;

import io.ringkv.protocol.keys.Glob;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.message.Topic;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The subscriptions of the whole cluster: for each topic, this node's connections and the other nodes' counts. */
public final class SubscriptionTable {
    /** Every message is matched against all patterns, so their number and their total length are limited. */
    private static final int PATTERNS_MAX = 10_000;

    private static final int PATTERN_BYTES_MAX = 256 << 10;

    /** What follows a pattern's first star may be compared at every position of a channel. */
    private static final int BACKTRACKING_BYTES_MAX = 16 << 10;

    private static final int ENTRY_BYTES = 320;
    private static final int SUBSCRIBER_BYTES = 128;
    private static final byte[] EVENT_PREFIX = "__key".getBytes(StandardCharsets.US_ASCII);

    /** The subscribers of one topic. */
    public static final class Subscribers {
        final Topic topic;
        final Set<Long> connections = new LinkedHashSet<>(2);
        final Map<String, Integer> countsByNode = new TreeMap<>();

        Subscribers(Topic topic) {
            this.topic = topic;
        }

        public Topic topic() {
            return topic;
        }

        /** Returns the number of subscribers here and on these other members. */
        public long count(Predicate<String> members) {
            long count = connections.size();
            for (Map.Entry<String, Integer> remote : countsByNode.entrySet()) {
                count += members.test(remote.getKey()) ? remote.getValue() : 0;
            }
            return count;
        }
    }

    private final Map<Topic.Kind, Map<Topic, Subscribers>> byKind = new EnumMap<>(Topic.Kind.class);
    private final long bytesMax;
    private long bytes;
    private long patternBytes;
    private long backtrackingBytes;
    private int eventChannels;

    SubscriptionTable(long bytesMax) {
        this.bytesMax = bytesMax;
        for (Topic.Kind kind : Topic.Kind.values()) {
            byKind.put(kind, new LinkedHashMap<>());
        }
    }

    private Map<Topic, Subscribers> map(Topic.Kind kind) {
        return Objects.requireNonNull(byKind.get(kind));
    }

    public Collection<Subscribers> all(Topic.Kind kind) {
        return map(kind).values();
    }

    public @Nullable Subscribers find(Topic topic) {
        return map(topic.kind()).get(topic);
    }

    /** Whether a keyspace notification could have a receiver. */
    public boolean mayReceiveEvents() {
        return eventChannels > 0 || !map(Topic.Kind.PATTERN).isEmpty();
    }

    /** Whether one connection may subscribe to these topics. */
    public boolean hasSpaceFor(List<Topic> topics) {
        long patterns = (long) map(Topic.Kind.PATTERN).size()
                + map(Topic.Kind.KEY_PREFIX).size();
        long patternTotal = patternBytes;
        long backtracking = backtrackingBytes;
        long total = bytes;
        for (Topic topic : topics) {
            boolean isNew = find(topic) == null;
            total += SUBSCRIBER_BYTES + topic.bytes().length + (isNew ? ENTRY_BYTES : 0);
            backtracking += isNew ? backtrackingBytes(topic) : 0;
            patterns += isNew && isScanned(topic) ? 1 : 0;
            patternTotal += isNew && isScanned(topic) ? topic.bytes().length : 0;
        }
        return total <= bytesMax
                && patterns <= PATTERNS_MAX
                && patternTotal <= PATTERN_BYTES_MAX
                && backtracking <= BACKTRACKING_BYTES_MAX;
    }

    private static int backtrackingBytes(Topic topic) {
        byte[] name = topic.bytes();
        for (int i = 0; topic.kind() == Topic.Kind.PATTERN && i < name.length; i++) {
            if (name[i] == '*') {
                return name.length - i - 1;
            }
        }
        return 0;
    }

    /** Returns at most how many bytes are compared to find the receivers of a message. */
    public long matchCost(Message message) {
        return patternBytes
                + (map(Topic.Kind.PATTERN).size() + backtrackingBytes) * message.channel().length;
    }

    private static boolean isScanned(Topic topic) {
        return topic.kind() == Topic.Kind.PATTERN || topic.kind() == Topic.Kind.KEY_PREFIX;
    }

    /** Adds or removes a connection of this node. Returns the topic's new number of such connections. */
    int setLocal(Topic topic, long connection, boolean isSubscribed) {
        Subscribers subscribers = entry(topic);
        if (isSubscribed
                ? subscribers.connections.add(connection)
                : subscribers.connections.remove(connection)) {
            bytes += (isSubscribed ? 1L : -1L) * (SUBSCRIBER_BYTES + topic.bytes().length);
        }
        removeIfUnused(subscribers);
        return subscribers.connections.size();
    }

    void setRemote(Topic topic, String node, int count) {
        Subscribers subscribers = entry(topic);
        subscribers.countsByNode.compute(node, (any, old) -> count == 0 ? null : count);
        removeIfUnused(subscribers);
    }

    /** Returns whether the node had subscriptions to key prefixes. */
    boolean removeNode(String node) {
        boolean hadAny = false;
        for (Topic.Kind kind : Topic.Kind.values()) {
            for (Subscribers subscribers : List.copyOf(all(kind))) {
                hadAny |= subscribers.countsByNode.remove(node) != null
                        && kind == Topic.Kind.KEY_PREFIX;
                removeIfUnused(subscribers);
            }
        }
        return hadAny;
    }

    private Subscribers entry(Topic topic) {
        return map(topic.kind()).computeIfAbsent(topic, any -> {
            count(topic, 1);
            return new Subscribers(topic);
        });
    }

    private void removeIfUnused(Subscribers subscribers) {
        if (subscribers.connections.isEmpty() && subscribers.countsByNode.isEmpty()) {
            map(subscribers.topic.kind()).remove(subscribers.topic);
            count(subscribers.topic, -1);
        }
    }

    private void count(Topic topic, int change) {
        bytes += (long) change * (ENTRY_BYTES + topic.bytes().length);
        backtrackingBytes += (long) change * backtrackingBytes(topic);
        patternBytes += isScanned(topic) ? (long) change * topic.bytes().length : 0;
        eventChannels +=
                topic.kind() == Topic.Kind.CHANNEL && startsWith(topic.bytes(), EVENT_PREFIX)
                        ? change
                        : 0;
    }

    private static boolean startsWith(byte[] name, byte[] prefix) {
        return name.length >= prefix.length
                && Arrays.equals(name, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** Returns the topics that receive the message, an exact match first. */
    List<Subscribers> matching(Message message) {
        byte[] channel = message.channel();
        List<Subscribers> found = new ArrayList<>(2);
        Subscribers exact = switch (message.kind()) {
            case PUBLISHED, KEY_EVENT -> find(new Topic(Topic.Kind.CHANNEL, channel));
            case SHARD_PUBLISHED -> find(new Topic(Topic.Kind.SHARD_CHANNEL, channel));
            case MONITORED -> find(Topic.MONITOR);
            case INVALIDATION -> null;
        };
        if (exact != null) {
            found.add(exact);
        }
        boolean isInvalidation = message.kind() == Message.Kind.INVALIDATION;
        if (isInvalidation
                || message.kind() == Message.Kind.PUBLISHED
                || message.kind() == Message.Kind.KEY_EVENT) {
            for (Subscribers each :
                    all(isInvalidation ? Topic.Kind.KEY_PREFIX : Topic.Kind.PATTERN)) {
                byte[] name = each.topic.bytes();
                if (isInvalidation ? startsWith(channel, name) : new Glob(name).matches(channel)) {
                    found.add(each);
                }
            }
        }
        return found;
    }

    /** Returns the number of subscriptions in the cluster that match the message. */
    public long receivers(Message message) {
        return matching(message).stream()
                .mapToLong(subscribers -> subscribers.count(member -> true))
                .sum();
    }
}
