package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.output.Report;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

import java.util.Map;
import java.util.TreeMap;

/** Reads a node's reply to {@code STATS}. */
public final class Counters {
    private Counters() {}

    /** Returns the numbers in the reply, by name. */
    public static Map<String, Long> of(Reply stats) {
        Map<String, Long> counters = new TreeMap<>();
        for (Item item : stats.items()) {
            if (Report.cell(item.word(1)) instanceof Long number) {
                counters.put(item.word(0), number);
            }
        }
        return counters;
    }
}
