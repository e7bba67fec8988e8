package io.ringkv.node.shared;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.message.Topic;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The subscriptions of the cluster, stored once per process. Each shard learns of them over its own links, and must act only
 * on what it has learned. So each count records the shards that know it. Any thread may use this class, and reads take no lock.
 */
public final class SharedSubscriptions {
    private static final int TOPIC_BYTES = 200;
    private static final int INDEX_BYTES = 160;
    private static final int COUNT_BYTES = 40;

    /**
     * The number of a topic's subscribers on one member.
     *
     * @param shards a bit for each shard that knows this number
     */
    public record Count(String member, int subscribers, long shards) {
        public boolean isKnownTo(int shard) {
            return (shards >>> shard & 1) != 0;
        }
    }

    public record Entry(Topic topic, List<Count> counts) {
        public boolean isKnownTo(int shard) {
            for (Count count : counts) {
                if (count.isKnownTo(shard)) {
                    return true;
                }
            }
            return false;
        }

        private long bytes() {
            return counts.isEmpty() ? 0 : bytesOf(topic) + (long) COUNT_BYTES * counts.size();
        }
    }

    /** The keys are names, whose hash codes, and so whose order, are the same in every run. */
    private final Map<Topic.Kind, Map<ByteBuffer, Entry>> byKind = new EnumMap<>(Topic.Kind.class);

    private final PatternIndex patterns = new PatternIndex();
    private final Reservation memory;

    public SharedSubscriptions(MemoryBudget budget) {
        memory = budget.openAccount().reservation(Purpose.SUBSCRIPTIONS);
        for (Topic.Kind kind : Topic.Kind.values()) {
            byKind.put(kind, new ConcurrentHashMap<>());
        }
    }

    /** Returns the memory that a new topic takes here. */
    public static long bytesOf(Topic topic) {
        return (long) TOPIC_BYTES
                + topic.bytes().length
                + (PatternIndex.covers(topic) ? INDEX_BYTES : 0);
    }

    private Map<ByteBuffer, Entry> map(Topic.Kind kind) {
        return Objects.requireNonNull(byKind.get(kind));
    }

    public @Nullable Entry find(Topic topic) {
        return map(topic.kind()).get(topic.name());
    }

    /** Returns a live view, which may be changed while it is iterated. */
    public Collection<Entry> all(Topic.Kind kind) {
        return map(kind).values();
    }

    public PatternIndex patterns() {
        return patterns;
    }

    /** Sets what a shard knows about a member's subscribers. Returns by how much the number of topics that it knows changes. */
    public synchronized int set(int shard, Topic topic, String member, int subscribers) {
        Entry before = Objects.requireNonNullElse(find(topic), new Entry(topic, List.of()));
        List<Count> counts = new ArrayList<>();
        long knownTo = 1L << shard;
        for (Count count : before.counts) {
            long others = count.shards & ~(1L << shard);
            if (!count.member.equals(member)) {
                counts.add(count);
            } else if (count.subscribers == subscribers) {
                knownTo |= others;
            } else if (others != 0) {
                counts.add(new Count(member, count.subscribers, others));
            }
        }
        if (subscribers > 0) {
            counts.add(new Count(member, subscribers, knownTo));
        }
        Entry after = new Entry(before.topic, List.copyOf(counts));
        replace(before, after);
        return (after.isKnownTo(shard) ? 1 : 0) - (before.isKnownTo(shard) ? 1 : 0);
    }

    private void replace(Entry before, Entry after) {
        Topic topic = before.topic;
        memory.add(after.bytes() - before.bytes());
        map(topic.kind())
                .compute(topic.name(), (name, old) -> after.counts.isEmpty() ? null : after);
        if (PatternIndex.covers(topic) && before.counts.isEmpty() != after.counts.isEmpty()) {
            if (before.counts.isEmpty()) {
                patterns.add(topic);
            } else {
                patterns.remove(topic);
            }
        }
    }

    /** Drops what only this shard has known, because it has stopped. */
    public void forget(int shard) {
        for (Topic.Kind kind : Topic.Kind.values()) {
            for (Entry entry : all(kind)) {
                entry.counts.forEach(count -> set(shard, entry.topic, count.member, 0));
            }
        }
    }
}
