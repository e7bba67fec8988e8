package io.ringkv.node.core;

import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.view.Address;

import java.util.List;

/** Configurations of node n1, data id d1, incarnation 1, with an empty store. */
public final class TestConfigs {
    private TestConfigs() {}

    /** @param coordinators hosts, each on port 5000 */
    public static NodeConfig of(List<String> coordinators, String secret, Durability durability) {
        return of(coordinators, secret, durability, StoreHealth.EMPTY);
    }

    static NodeConfig of(
            List<String> coordinators, String secret, Durability durability, StoreHealth health) {
        return of(coordinators, secret, durability, health, NodeBounds.DEFAULT);
    }

    public static NodeConfig of(
            List<String> coordinators,
            String secret,
            Durability durability,
            StoreHealth health,
            NodeBounds bounds) {
        return of(coordinators, secret, durability, health, bounds, 0, false);
    }

    public static NodeConfig readingByLeases() {
        return of(
                List.of("coordinator"),
                "",
                Durability.OS,
                StoreHealth.EMPTY,
                NodeBounds.DEFAULT,
                0,
                true);
    }

    /** The configuration of a node whose disk was registered before. */
    public static NodeConfig restarted() {
        return of(
                List.of("coordinator"),
                "",
                Durability.OS,
                StoreHealth.INTACT,
                NodeBounds.DEFAULT,
                9,
                false);
    }

    private static NodeConfig of(
            List<String> coordinators,
            String secret,
            Durability durability,
            StoreHealth health,
            NodeBounds bounds,
            long previous,
            boolean leases) {
        return of(
                coordinators,
                secret,
                durability,
                health,
                bounds,
                previous,
                leases,
                StoreLimit.NONE);
    }

    /** The configuration of a node with a store size limit. */
    public static NodeConfig limited(StoreLimit limit) {
        return of(
                List.of("coordinator"),
                "",
                Durability.OS,
                StoreHealth.EMPTY,
                NodeBounds.DEFAULT,
                0,
                false,
                limit);
    }

    private static NodeConfig of(
            List<String> coordinators,
            String secret,
            Durability durability,
            StoreHealth health,
            NodeBounds bounds,
            long previous,
            boolean leases,
            StoreLimit limit) {
        return new NodeConfig(
                "n1",
                1,
                "d1",
                1,
                previous,
                List.of(),
                health,
                "n1",
                5000,
                0,
                0,
                0,
                coordinators.stream().map(host -> new Address(host, 5000)).toList(),
                "",
                1,
                "",
                0,
                secret,
                durability,
                leases,
                NodeTiming.DEFAULT,
                bounds,
                limit,
                Rules.ALL);
    }
}
