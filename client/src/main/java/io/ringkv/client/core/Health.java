package io.ringkv.client.core;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

import java.util.List;

/** The cluster's overall health, with its exit code for scripts. */
public enum Health {
    HEALTHY,
    DEGRADED,
    UNAVAILABLE;

    /** Parses the health from a STATUS reply. An unknown value, such as from a newer server, counts as unavailable. */
    public static Health of(Reply status) {
        String word = status.field("health");
        for (Health health : values()) {
            if (health.name().equals(word)) {
                return health;
            }
        }
        return UNAVAILABLE;
    }

    /** Returns the reasons why the cluster is not healthy. Each names a node or a number of slots, and the problem. */
    public static List<String> reasons(Reply status) {
        return status.items().stream().map(Health::reason).toList();
    }

    private static String reason(Item item) {
        String node = item.field("node");
        String slots = item.field("slots");
        String about = node != null ? node + " " : slots != null ? slots + " slots: " : "";
        return about + item.line().text();
    }

    /** Returns the exit code of {@code kv status}: 0 if healthy, 1 if degraded, and 2 if unavailable. */
    public int exitCode() {
        return switch (this) {
            case HEALTHY -> 0;
            case DEGRADED -> 1;
            case UNAVAILABLE -> 2;
        };
    }
}
