package io.ringkv.simulation.check;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks transactions over several keys for strict serializability. Each appends its own id to some keys, and reads the
 * last id of others. The final values then show the order of the writes of each key, and so all dependencies between the
 * transactions. Together with their order in time and in pipelines, these must have no cycle (Kingsbury and Alvaro, "Elle", 2020).
 */
public final class AppendHistory {
    /** What a read of a key without a value returns. */
    public static final String NOTHING = "";

    /** One transaction. Its outcome is unknown until it is marked otherwise. */
    public static final class Entry {
        private final String id;
        private final long called;
        private final List<String> appends;
        private final Map<String, Integer> lengths = new TreeMap<>();
        private final Map<String, String> reads = new TreeMap<>();
        private long returned = Long.MAX_VALUE;
        private boolean hasFailed;
        private @Nullable Entry predecessor;

        private Entry(String id, long called, List<String> appends) {
            this.id = id;
            this.called = called;
            this.appends = appends;
        }

        public String id() {
            return id;
        }

        /** Records the number of ids that the key had after the append. */
        public void appended(String key, int length) {
            lengths.put(key, length);
        }

        public void read(String key, String lastId) {
            reads.put(key, lastId);
        }

        public void succeeded(long at) {
            returned = at;
        }

        /** Records the last command that has succeeded before this one on the same connection. */
        public void follows(@Nullable Entry earlier) {
            predecessor = earlier;
        }

        /** Records the promise that nothing was applied. */
        public void failed() {
            hasFailed = true;
        }

        private boolean hasSucceeded() {
            return returned != Long.MAX_VALUE;
        }

        @Override
        public String toString() {
            return id + " (called " + called + (hasSucceeded() ? ", returned " + returned : "")
                    + ", appends to " + appends + ", reads " + reads + ")";
        }
    }

    private final Map<String, Entry> entries = new LinkedHashMap<>();

    private final List<String> earlyViolations = new ArrayList<>();

    /** Adds a transaction, whose id has five characters. */
    public Entry begin(long now, List<String> appends) {
        Entry entry = new Entry(Integer.toString(10_000 + entries.size()), now, appends);
        entries.put(entry.id, entry);
        return entry;
    }

    public void violated(String how) {
        earlyViolations.add(how);
    }

    /** Checks a read that is no transaction, but must see each one in all of its keys or in none. */
    public void checkWhole(Map<String, List<String>> values) {
        Map<String, Set<String>> seen = new TreeMap<>();
        values.forEach((key, ids) -> seen.put(key, new HashSet<>(ids)));
        values.values().stream()
                .flatMap(List::stream)
                .map(entries::get)
                .filter(entry -> entry != null
                        && entry.appends.stream()
                                .anyMatch(key ->
                                        seen.containsKey(key) && !seen.get(key).contains(entry.id)))
                .findFirst()
                .ifPresent(entry ->
                        violated("an MGET of " + values.keySet() + " has seen half of " + entry));
    }

    /** @param values the final ids of each key, in order */
    public List<String> violations(Map<String, List<String>> values) {
        List<String> violations = new ArrayList<>(earlyViolations);
        Map<Entry, Set<Entry>> successors = new LinkedHashMap<>();
        for (Entry entry : entries.values()) {
            long present = entry.appends.stream()
                    .filter(key -> values.getOrDefault(key, List.of()).contains(entry.id))
                    .count();
            boolean mustBeWhole = entry.hasSucceeded() || present > 0;
            if (mustBeWhole && (entry.hasFailed || present < entry.appends.size())) {
                violations.add(entry + (entry.hasFailed ? " has failed, but" : "") + " is in "
                        + present + " keys");
            }
            if (mustBeWhole) {
                successors.put(entry, new LinkedHashSet<>());
            }
        }
        values.forEach((key, ids) -> addDependencies(key, ids, successors, violations));
        if (violations.isEmpty()) {
            successors.forEach(
                    (earlier, later) -> later.addAll(nextInTime(earlier, successors.keySet())));
            for (Entry entry : successors.keySet()) {
                if (entry.predecessor != null) {
                    precedes(entry.predecessor, entry, successors);
                }
            }
            List<Entry> cycle = cycleIn(successors);
            if (!cycle.isEmpty()) {
                violations.add(
                        "no serial order explains these transactions, each of which precedes the next: "
                                + cycle);
            }
        }
        return violations;
    }

    /** Returns the transactions that began after this one, without those whose order follows from one in between. */
    private static List<Entry> nextInTime(Entry earlier, Set<Entry> all) {
        List<Entry> later =
                all.stream().filter(other -> earlier.returned < other.called).toList();
        long firstReturn =
                later.stream().mapToLong(other -> other.returned).min().orElse(0);
        return later.stream().filter(other -> other.called <= firstReturn).toList();
    }

    private void addDependencies(
            String key,
            List<String> ids,
            Map<Entry, Set<Entry>> successors,
            List<String> violations) {
        List<Entry> writers = new ArrayList<>();
        for (String id : ids) {
            Entry writer = entries.get(id);
            int length = writers.size() + 1;
            if (writer == null
                    || !writer.appends.contains(key)
                    || ids.indexOf(id) < writers.size()
                    || writer.lengths.getOrDefault(key, length) != length) {
                violations.add(
                        key + " has " + id + " at position " + length + ", against " + writer);
                return;
            }
            if (!writers.isEmpty()) {
                precedes(writers.get(writers.size() - 1), writer, successors);
            }
            writers.add(writer);
        }
        for (Entry reader : successors.keySet()) {
            String seen = reader.reads.get(key);
            int at = seen == null ? -1 : ids.indexOf(seen);
            if (at >= 0) {
                precedes(writers.get(at), reader, successors);
            } else if (seen != null && !seen.equals(NOTHING)) {
                violations.add(reader + " has read a write of " + key + " that was lost");
            }
            if (seen != null && at + 1 < writers.size()) {
                precedes(reader, writers.get(at + 1), successors);
            }
        }
    }

    private static void precedes(Entry earlier, Entry later, Map<Entry, Set<Entry>> successors) {
        successors.getOrDefault(earlier, new LinkedHashSet<>()).add(later);
    }

    /** Removes the transactions that can come first, again and again. Whatever is left has a cycle. */
    private static List<Entry> cycleIn(Map<Entry, Set<Entry>> successors) {
        Map<Entry, Set<Entry>> predecessors = new LinkedHashMap<>();
        successors.keySet().forEach(entry -> predecessors.put(entry, new LinkedHashSet<>()));
        successors.forEach((entry, later) -> later.forEach(
                each -> predecessors.getOrDefault(each, new LinkedHashSet<>()).add(entry)));
        Deque<Entry> ready = new ArrayDeque<>();
        predecessors.forEach(
                (entry, earlier) -> ready.addAll(earlier.isEmpty() ? List.of(entry) : List.of()));
        while (!ready.isEmpty()) {
            Entry first = ready.remove();
            predecessors.remove(first);
            for (Entry later : successors.getOrDefault(first, Set.of())) {
                Set<Entry> earlier = predecessors.getOrDefault(later, new LinkedHashSet<>());
                if (earlier.remove(first) && earlier.isEmpty()) {
                    ready.add(later);
                }
            }
        }
        List<Entry> path = new ArrayList<>();
        Entry next = predecessors.keySet().stream().findFirst().orElse(null);
        while (next != null && !path.contains(next)) {
            path.add(0, next);
            next = predecessors.getOrDefault(next, Set.of()).iterator().next();
        }
        return path.subList(0, path.indexOf(next) + 1);
    }
}
