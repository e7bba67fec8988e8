package io.ringkv.node.core.config;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

/**
 * A component of a node that has counters. {@code STATS} reports each counter as an item, so that a new counter breaks
 * no client.
 */
public interface StatsSource {
    /** Returns the reply with this component's counters added. */
    Reply addStats(Reply stats);

    static Item count(String name, long value) {
        return Item.of(name, Long.toString(value));
    }
}
