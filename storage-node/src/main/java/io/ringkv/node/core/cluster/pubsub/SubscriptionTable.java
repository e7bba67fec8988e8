package io.ringkv.node.core.cluster.pubsub;

import io.ringkv.hashing.Shards;
import io.ringkv.model.keys.Glob;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.message.Topic;
import io.ringkv.node.shared.SharedSubscriptions;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.message.Message;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** This shard's view of the {@link SharedSubscriptions}, and its own connections for each topic. */
public final class SubscriptionTable {
    private static final int LOCAL_TOPIC_BYTES = 160;
    private static final int SUBSCRIBER_BYTES = 160;

    private static final byte[] EVENT_PREFIX = "__key".getBytes(StandardCharsets.US_ASCII);

    private static final Reply NO_MEMORY = Reply.error(
            ErrorCode.COMMAND_FAILED,
            "OOM this node's memory budget has no space for more subscriptions; nothing was subscribed. End some, or give the nodes larger heaps");
    private static final Reply TOO_SLOW_TO_MATCH = Reply.error(
            ErrorCode.COMMAND_FAILED,
            "OOM the cluster has too many patterns that must be tried for every message; nothing was subscribed. Use shorter patterns with distinctive literal text");

    /** The subscribers of one topic. */
    public final class Subscribers {
        final Topic topic;
        final Set<Long> connections;
        private final List<SharedSubscriptions.Count> counts;

        private Subscribers(SharedSubscriptions.Entry entry) {
            this.topic = entry.topic();
            this.counts = entry.counts();
            this.connections = local.getOrDefault(topic, Collections.emptySet());
        }

        public Topic topic() {
            return topic;
        }

        /** Returns the number of subscribers on these members. */
        public long count(Predicate<String> members) {
            long sum = 0;
            for (SharedSubscriptions.Count count : counts) {
                sum += count.isKnownTo(shard) && members.test(count.member())
                        ? count.subscribers()
                        : 0;
            }
            return sum;
        }

        /** Returns the other members that have subscribers. */
        List<String> otherMembers() {
            List<String> members = new ArrayList<>(counts.size());
            for (SharedSubscriptions.Count count : counts) {
                if (count.isKnownTo(shard) && !count.member().equals(self)) {
                    members.add(count.member());
                }
            }
            return members;
        }
    }

    private final String self;
    private final int shard;
    private final SharedSubscriptions shared;
    private final Reservation memory;
    private final Map<Topic, Set<Long>> local = new LinkedHashMap<>();
    private final int[] topicsByKind = new int[Topic.Kind.values().length];
    private int eventChannels;

    SubscriptionTable(String self, SharedSubscriptions shared, MemoryAccount account) {
        this.self = self;
        this.shard = Shards.indexOf(self);
        this.shared = shared;
        this.memory = account.reservation(Purpose.SUBSCRIPTIONS);
    }

    /** Returns the number of topics of a kind. */
    public int count(Topic.Kind kind) {
        return topicsByKind[kind.ordinal()];
    }

    public Stream<Subscribers> all(Topic.Kind kind) {
        return shared.all(kind).stream()
                .filter(entry -> entry.isKnownTo(shard))
                .map(Subscribers::new);
    }

    /** Returns this shard's connections by topic. */
    Map<Topic, Set<Long>> local() {
        return local;
    }

    public @Nullable Subscribers find(Topic topic) {
        SharedSubscriptions.Entry entry = shared.find(topic);
        return entry != null && entry.isKnownTo(shard) ? new Subscribers(entry) : null;
    }

    /** Whether a keyspace notification could have a receiver. */
    public boolean mayReceiveEvents() {
        return eventChannels > 0 || count(Topic.Kind.PATTERN) > 0;
    }

    /** Returns null if one connection may subscribe to these topics. */
    public @Nullable Reply refusal(List<Topic> topics) {
        List<Topic> unknown =
                topics.stream().filter(topic -> shared.find(topic) == null).toList();
        long bytes = unknown.stream().mapToLong(SharedSubscriptions::bytesOf).sum()
                + topics.stream()
                        .mapToLong(topic -> LOCAL_TOPIC_BYTES + subscriberBytes(topic))
                        .sum();
        if (!memory.fits(bytes)) {
            memory.budget().countRefusal();
            return NO_MEMORY;
        }
        return shared.patterns().admits(unknown) ? null : TOO_SLOW_TO_MATCH;
    }

    private static long subscriberBytes(Topic topic) {
        return (long) SUBSCRIBER_BYTES + topic.bytes().length;
    }

    /** Returns at most how many bytes are compared to find the receivers of a message. */
    public long matchCost(Message message) {
        return shared.patterns().matchCost(message.channel());
    }

    /** Adds or removes a connection of this shard. Returns the topic's new number of such connections. */
    int setLocal(Topic topic, long connection, boolean isSubscribed) {
        int topicsBefore = local.size();
        Set<Long> connections = local.computeIfAbsent(topic, any -> new LinkedHashSet<>(2));
        if (isSubscribed ? connections.add(connection) : connections.remove(connection)) {
            memory.add((isSubscribed ? 1 : -1) * subscriberBytes(topic));
        }
        if (connections.isEmpty()) {
            local.remove(topic);
        }
        memory.add((long) LOCAL_TOPIC_BYTES * (local.size() - topicsBefore));
        set(topic, self, connections.size());
        return connections.size();
    }

    void set(Topic topic, String member, int count) {
        int change = shared.set(shard, topic, member, count);
        topicsByKind[topic.kind().ordinal()] += change;
        if (topic.kind() == Topic.Kind.CHANNEL && startsWith(topic.bytes(), EVENT_PREFIX)) {
            eventChannels += change;
        }
    }

    /** Returns whether the member had subscriptions to key prefixes. */
    boolean removeMember(String member) {
        boolean hadAny = false;
        for (Topic.Kind kind : Topic.Kind.values()) {
            for (SharedSubscriptions.Entry entry : shared.all(kind)) {
                for (SharedSubscriptions.Count count : entry.counts()) {
                    if (count.isKnownTo(shard) && count.member().equals(member)) {
                        hadAny |= kind == Topic.Kind.KEY_PREFIX;
                        set(entry.topic(), member, 0);
                    }
                }
            }
        }
        return hadAny;
    }

    private static boolean startsWith(byte[] name, byte[] prefix) {
        return name.length >= prefix.length
                && Arrays.equals(name, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** Returns the topics that receive the message, an exact match first. */
    List<Subscribers> matching(Message message) {
        byte[] channel = message.channel();
        List<Subscribers> found = new ArrayList<>(2);
        switch (message.kind()) {
            case PUBLISHED, KEY_EVENT -> {
                addIfKnown(new Topic(Topic.Kind.CHANNEL, channel), found);
                addMatching(Topic.Kind.PATTERN, channel, found);
            }
            case SHARD_PUBLISHED -> addIfKnown(new Topic(Topic.Kind.SHARD_CHANNEL, channel), found);
            case MONITORED -> addIfKnown(Topic.MONITOR, found);
            case INVALIDATION -> {
                if (message.invalidatesAllKeys()) {
                    all(Topic.Kind.KEY_PREFIX).forEach(found::add);
                } else {
                    addMatching(Topic.Kind.KEY_PREFIX, channel, found);
                }
            }
        }
        return found;
    }

    private void addMatching(Topic.Kind kind, byte[] channel, List<Subscribers> found) {
        for (Topic topic : shared.patterns().candidates(channel)) {
            if (topic.kind() == kind
                    && (kind == Topic.Kind.PATTERN
                            ? new Glob(topic.bytes()).matches(channel)
                            : startsWith(channel, topic.bytes()))) {
                addIfKnown(topic, found);
            }
        }
    }

    private void addIfKnown(Topic topic, List<Subscribers> found) {
        Subscribers subscribers = find(topic);
        if (subscribers != null) {
            found.add(subscribers);
        }
    }

    /** Returns the number of subscriptions in the cluster that match the message. */
    public long receivers(Message message) {
        return matching(message).stream()
                .mapToLong(subscribers -> subscribers.count(member -> true))
                .sum();
    }
}
