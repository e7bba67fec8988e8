package io.ringkv.node.shared;

import io.ringkv.model.keys.Glob;
import io.ringkv.model.message.Topic;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * Finds the patterns and key prefixes that may match a name, without trying all of them. Each is filed under one n-gram of its
 * literal text, the least used one, and a lookup tries the n-grams of the name. Patterns that are long, or have no distinctive
 * text, are tried for every message, and so are limited. Any thread may use this class.
 */
public final class PatternIndex {
    private static final int UNINDEXED_MAX = 10_000;
    private static final int UNINDEXED_BYTES_MAX = 256 << 10;

    /** What follows a pattern's first star may be compared at every position of a channel. */
    private static final int BACKTRACKING_BYTES_MAX = 16 << 10;

    private static final int INDEXED_BYTES_MAX = 256;
    private static final int PATTERNS_PER_GRAM = 32;

    /** An n-gram is packed into a long, after its length. */
    private static final int GRAM_BYTES_MAX = 7;

    private static final long NO_GRAM = 0;

    /** @param number the order of subscription, in which a client gets the copies of a message */
    private record Filed(Topic topic, long gram, long number) {}

    /** The size of some patterns, which bounds the work to match them. */
    private record Size(long patterns, long bytes, long backtrackingBytes) {
        Size plus(Topic topic, int times) {
            byte[] name = topic.bytes();
            int star = 0;
            while (star < name.length
                    && (name[star] != '*' || topic.kind() != Topic.Kind.PATTERN)) {
                star++;
            }
            return new Size(
                    patterns + times,
                    bytes + (long) times * name.length,
                    backtrackingBytes + (long) times * Math.max(0, name.length - star - 1));
        }
    }

    private final Map<Topic, Filed> byTopic = new HashMap<>();
    private final Map<Long, List<Filed>> byGram = new ConcurrentHashMap<>();
    private final Map<Long, Topic> unindexed = new ConcurrentSkipListMap<>();
    private volatile Size unindexedSize = new Size(0, 0, 0);
    private long lastNumber;

    /** A bit for each length that an n-gram in the index may have. */
    private volatile int gramLengths;

    static boolean covers(Topic topic) {
        return topic.kind() == Topic.Kind.PATTERN || topic.kind() == Topic.Kind.KEY_PREFIX;
    }

    /** Whether these new topics leave the work for each message within its limits. */
    public boolean admits(List<Topic> topics) {
        Map<Long, Integer> planned = new HashMap<>();
        Size size = unindexedSize;
        for (Topic topic : topics.stream().filter(PatternIndex::covers).toList()) {
            long gram = leastUsedGram(topic, planned);
            planned.merge(gram, 1, Integer::sum);
            size = gram == NO_GRAM ? size.plus(topic, 1) : size;
        }
        return !planned.containsKey(NO_GRAM)
                || size.patterns <= UNINDEXED_MAX
                        && size.bytes <= UNINDEXED_BYTES_MAX
                        && size.backtrackingBytes <= BACKTRACKING_BYTES_MAX;
    }

    private long leastUsedGram(Topic topic, Map<Long, Integer> planned) {
        byte[] name = topic.bytes();
        if (name.length == 0 || name.length > INDEXED_BYTES_MAX) {
            return NO_GRAM;
        }
        long best = NO_GRAM;
        int fewest = PATTERNS_PER_GRAM;
        for (byte[] literal :
                topic.kind() == Topic.Kind.PATTERN ? new Glob(name).literals() : List.of(name)) {
            int length = Math.min(literal.length, GRAM_BYTES_MAX);
            for (int at = 0; at + length <= literal.length && fewest > 0; at++) {
                long gram = gram(literal, at, length);
                int used = filedUnder(gram).size() + planned.getOrDefault(gram, 0);
                best = used < fewest ? gram : best;
                fewest = Math.min(fewest, used);
            }
        }
        return best;
    }

    private static long gram(byte[] text, int at, int length) {
        long bytes = 0;
        for (int i = at; i < at + length; i++) {
            bytes = bytes << Byte.SIZE | text[i] & 0xff;
        }
        return (long) length << GRAM_BYTES_MAX * Byte.SIZE | bytes;
    }

    private List<Filed> filedUnder(long gram) {
        return byGram.getOrDefault(gram, List.of());
    }

    synchronized void add(Topic topic) {
        Filed filed = new Filed(topic, leastUsedGram(topic, Map.of()), ++lastNumber);
        byTopic.put(topic, filed);
        if (filed.gram == NO_GRAM) {
            unindexed.put(filed.number, topic);
            unindexedSize = unindexedSize.plus(topic, 1);
        } else {
            gramLengths |= 1 << (int) (filed.gram >>> GRAM_BYTES_MAX * Byte.SIZE);
            byGram.put(
                    filed.gram,
                    Stream.concat(filedUnder(filed.gram).stream(), Stream.of(filed))
                            .toList());
        }
    }

    synchronized void remove(Topic topic) {
        Filed filed = Objects.requireNonNull(byTopic.remove(topic));
        if (filed.gram == NO_GRAM) {
            unindexed.remove(filed.number);
            unindexedSize = unindexedSize.plus(topic, -1);
        } else {
            List<Filed> rest = filedUnder(filed.gram).stream()
                    .filter(each -> !each.equals(filed))
                    .toList();
            byGram.compute(filed.gram, (gram, old) -> rest.isEmpty() ? null : rest);
            gramLengths = byGram.isEmpty() ? 0 : gramLengths;
        }
    }

    /** Returns all patterns and prefixes that match the name, among some others, oldest first. */
    public Collection<Topic> candidates(byte[] name) {
        Map<Long, Topic> found = lookUp(name);
        if (found.isEmpty()) {
            return unindexed.values();
        }
        unindexed.forEach(found::put);
        return found.values();
    }

    private Map<Long, Topic> lookUp(byte[] name) {
        Map<Long, Topic> found = new TreeMap<>();
        for (int lengths = gramLengths; lengths != 0; lengths &= lengths - 1) {
            int length = Integer.numberOfTrailingZeros(lengths);
            for (int at = 0; at + length <= name.length; at++) {
                filedUnder(gram(name, at, length))
                        .forEach(filed -> found.put(filed.number, filed.topic));
            }
        }
        return found;
    }

    /** Returns at most how many bytes are compared to match the {@link #candidates}. */
    public long matchCost(byte[] name) {
        Size size = unindexedSize;
        for (Topic topic : lookUp(name).values()) {
            size = size.plus(topic, 1);
        }
        return size.bytes + (size.patterns + size.backtrackingBytes) * name.length;
    }
}
