package io.ringkv.node.core.cluster.gossip;

import java.util.List;
import java.util.function.Predicate;

/**
 * One member's entry in a message, on one line: {@code n2 start=8123 inc=3 addr=10.0.0.2:5002 state=suspect by=n1,n4}.
 * Parsers skip unknown fields.
 *
 * @param processIncarnation the incarnation of the member's process, as in the view; entries about other
 *     incarnations are ignored
 * @param swimIncarnation SWIM's incarnation number, which only the member itself raises, to refute a suspicion
 * @param address the member's address, for display only; connections use the address in the view
 * @param suspectors the first few nodes that could not reach the member; empty if it is not suspect
 */
public record GossipEntry(
        String id,
        long processIncarnation,
        long swimIncarnation,
        String address,
        List<String> suspectors) {
    static final int SUSPECTORS_MAX = 3;

    /**
     * No member refutes suspicions this often. A suspicion with this number could not be refuted, so it is rejected.
     */
    static final long SWIM_INCARNATION_MAX = 1L << 53;

    public GossipEntry {
        suspectors = List.copyOf(suspectors);
    }

    boolean isSuspect() {
        return !suspectors.isEmpty();
    }

    /**
     * Returns the entry without unknown suspectors. Names are passed on to other nodes, so no sender may invent them.
     */
    GossipEntry withKnownSuspectors(Predicate<String> isKnown) {
        return suspectors.stream().allMatch(isKnown)
                ? this
                : new GossipEntry(
                        id,
                        processIncarnation,
                        swimIncarnation,
                        address,
                        suspectors.stream().filter(isKnown).toList());
    }

    String line() {
        String state = isSuspect() ? "suspect by=" + String.join(",", suspectors) : "alive";
        return id + " start=" + processIncarnation + " inc=" + swimIncarnation + " addr=" + address
                + " state=" + state;
    }

    /** @throws IllegalArgumentException if the line is not a valid entry */
    static GossipEntry parse(String line) {
        String[] words = line.split(" ", -1);
        String by = field(words, "by=");
        boolean suspect = field(words, "state=").equals("suspect");
        List<String> suspectors = suspect ? List.of(by.split(",", -1)) : List.of();
        if (words[0].isEmpty() || suspect && by.isEmpty()) {
            throw new IllegalArgumentException(line);
        }
        try {
            long swimIncarnation = Long.parseLong(field(words, "inc="));
            if (swimIncarnation < 0
                    || swimIncarnation > SWIM_INCARNATION_MAX
                    || suspect && swimIncarnation == SWIM_INCARNATION_MAX) {
                throw new IllegalArgumentException(line);
            }
            return new GossipEntry(
                    words[0],
                    Long.parseLong(field(words, "start=")),
                    swimIncarnation,
                    field(words, "addr="),
                    suspectors.subList(0, Math.min(suspectors.size(), SUSPECTORS_MAX)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(line, e);
        }
    }

    private static String field(String[] words, String name) {
        for (String word : words) {
            if (word.startsWith(name)) {
                return word.substring(name.length());
            }
        }
        return "";
    }
}
