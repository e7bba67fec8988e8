package io.ringkv.redis.state;

import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** What a node reports about itself and its commands, for {@code INFO} and its relatives. */
public final class NodeReport {
    public static final List<Request> REQUESTS = List.of(
            Request.builder(Verb.INFO).argument("process").build(),
            Request.of(Verb.STATS),
            Request.builder(Verb.INFO).argument("commands").build());

    /** The same without the counters of the commands, which are most of the work. */
    public static final List<Request> WITHOUT_COMMANDS = REQUESTS.subList(0, 2);

    static final NodeReport EMPTY =
            new NodeReport(Collections.nCopies(REQUESTS.size(), Reply.ok()));

    private final Map<String, String> values = new LinkedHashMap<>(512);
    private final Map<String, Item> commands = new TreeMap<>();

    /** @param replies those to {@link #REQUESTS} or to {@link #WITHOUT_COMMANDS} */
    public NodeReport(List<Reply> replies) {
        for (Reply reply : replies.subList(0, 2)) {
            reply.items().forEach(item -> values.put(item.word(0), item.word(1)));
        }
        if (replies.size() == REQUESTS.size()) {
            replies.get(2).items().forEach(item -> commands.put(item.word(0), item));
        }
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    public String text(String name) {
        return values.getOrDefault(name, "");
    }

    /** Returns 0 for a value that the node does not report. */
    public long number(String name) {
        return Long.parseLong(values.getOrDefault(name, "0"));
    }

    public long peakBytes() {
        return Math.max(number("store-bytes"), number("store-bytes-peak"));
    }

    /** Returns the names of the commands that have been used, in order. */
    public Set<String> commands() {
        return commands.keySet();
    }

    /** Returns by how much a counter of a command has risen since an earlier report. */
    public long since(NodeReport earlier, String command, String counter) {
        return count(command, counter) - earlier.count(command, counter);
    }

    private long count(String command, String counter) {
        Item counters = commands.get(command);
        return counters == null ? 0 : counters.longField(counter, 0);
    }

    /** Returns the names of a command's counters. */
    public List<String> countersOf(String command) {
        Fields counters = Objects.requireNonNull(commands.get(command)).fields();
        return IntStream.range(0, counters.size()).mapToObj(counters::name).toList();
    }
}
