package io.ringkv.node.server;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Line;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.stats.SlowLog;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Merges the replies of a node's shards into the reply of the node. A number is added up unless it is listed here. */
final class ShardReplies {
    /** Properties of the process or of the cluster, which every shard reports in full. */
    private static final Set<String> SAME = Set.of(
            "node",
            "password",
            "version",
            "pid",
            "clock",
            "processors",
            "heap-max",
            "heap-used",
            "files-max",
            "store-bytes-max",
            "store-bytes-peak",
            "arch-bits",
            "run-id",
            "memory-total",
            "memory-resident",
            "cpu-user-ms",
            "cpu-system-ms",
            "cpu-children-user-ms",
            "cpu-children-system-ms",
            "clients-max",
            "connections-rejected",
            "cached-scripts",
            "search-indexes",
            "channels",
            "patterns",
            "shard-channels");

    private static final Set<String> HIGHEST = Set.of(
            "sweep",
            "seconds-since",
            "maintenance-growing-s",
            "backup-saved-at-ms",
            "backup-interval-s",
            "backup-failed",
            "gossip-suspects",
            "search-building",
            "search-awaiting-disk",
            "slot-lock-oldest-ms");

    /** A node is in the first of these states that any of its shards is in. */
    private static final List<String> STATES = List.of("JOINING", "SYNCING", "running", "full");

    private static final Pattern COUNTER = Pattern.compile("[0-9]{1,18}");

    private ShardReplies() {}

    /** @param replies that of the first shard first */
    static Reply merge(Request request, List<Reply> replies) {
        for (Reply reply : replies) {
            if (reply.isError()) {
                return reply;
            }
        }
        return switch (request.verb()) {
            case SLOWLOG ->
                SlowLog.isReset(request) ? replies.get(0) : newestRequests(request, replies);
            case EXPLAIN ->
                Collections.max(
                        replies,
                        Comparator.comparingLong(reply -> reply.longField("synced-term", 0)));
            default -> sum(replies);
        };
    }

    private static Reply newestRequests(Request request, List<Reply> replies) {
        long wanted =
                request.argumentCount() == 0 ? Long.MAX_VALUE : Long.parseLong(request.argument(0));
        return replies.get(0)
                .withItems(replies.stream()
                        .flatMap(reply -> reply.items().stream())
                        .sorted(Comparator.comparingLong((Item item) -> item.longField(
                                        request.has(Option.PACKED) ? "id" : "at-ms", 0))
                                .reversed())
                        .limit(Math.min(
                                wanted, replies.get(0).longField(SlowLog.LENGTH_MAX_FIELD, 0)))
                        .toList());
    }

    private static Reply sum(List<Reply> replies) {
        Map<String, Item> items = new LinkedHashMap<>(2 * replies.get(0).items().size());
        Line line = null;
        for (Reply reply : replies) {
            reply.items().forEach(item -> items.merge(item.word(0), item, ShardReplies::add));
            line = line == null ? reply.line() : withFieldsOf(line, reply.fields());
        }
        return new Reply(null, List.copyOf(items.values()), Objects.requireNonNull(line));
    }

    /** An item is a name with a value, or a name with fields. */
    private static Item add(Item one, Item other) {
        if (one.words().size() != 2) {
            return new Item(withFieldsOf(one.line(), other.fields()));
        }
        String value = add(one.word(0), one.word(1), other.word(1));
        return value.equals(one.word(1)) ? one : Item.of(one.word(0), value);
    }

    private static Line withFieldsOf(Line line, Fields other) {
        Fields sum = line.fields();
        for (int i = 0; i < other.size(); i++) {
            String name = other.name(i);
            String own = line.fields().get(name);
            sum = sum.with(name, own == null ? other.value(i) : add(name, own, other.value(i)));
        }
        return new Line(line.words(), sum, line.text(), null);
    }

    private static String add(String name, String one, String other) {
        // Most counters of most shards are zero.
        boolean addsNothing = other.equals("0") && !name.equals("epoch");
        if (addsNothing || SAME.contains(name) || name.startsWith(MemoryBudget.STATS_PREFIX)) {
            return one;
        }
        if (!COUNTER.matcher(one).matches() || !COUNTER.matcher(other).matches()) {
            return STATES.stream()
                    .filter(state -> state.equals(one) || state.equals(other))
                    .findFirst()
                    .orElse(one);
        }
        long first = Long.parseLong(one);
        long second = Long.parseLong(other);
        if (name.equals("epoch")) {
            return Long.toString(Math.min(first, second));
        }
        // Percentiles cannot be added, so the node reports those of its slowest shard.
        boolean isHighest = HIGHEST.contains(name)
                || name.endsWith("p50-us")
                || name.endsWith("p99-us")
                || name.endsWith("max-us");
        return Long.toString(isHighest ? Math.max(first, second) : first + second);
    }
}
