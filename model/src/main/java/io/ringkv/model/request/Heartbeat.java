package io.ringkv.model.request;

import io.ringkv.model.cluster.NodeCapacity;
import io.ringkv.model.cluster.ShardLoad;
import io.ringkv.model.cluster.SuspectScope;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** {@code HEARTBEAT}: a shard's report on its state, or the pulse of its process. */
public sealed interface Heartbeat {
    String node();

    long incarnation();

    /** @throws IllegalArgumentException if the block is malformed */
    static Heartbeat of(Request heartbeat) {
        String node = Objects.requireNonNullElse(heartbeat.option(Option.NODE), "");
        long incarnation = heartbeat.longOption(Option.INCARNATION, 0);
        if (heartbeat.has(Option.TURN_AGE)) {
            return new Pulse(node, incarnation, heartbeat.nanosOption(Option.TURN_AGE, 0));
        }
        return new Report(
                node,
                incarnation,
                heartbeat.longOption(Option.EPOCH, 0),
                heartbeat.longOption(Option.WRITES, 0),
                heartbeat.longOption(Option.USERS, 0),
                Setup.of(heartbeat),
                Health.of(heartbeat),
                ShardLoad.of(heartbeat),
                NodeCapacity.of(heartbeat));
    }

    private static OptionWriter writerFor(Heartbeat heartbeat) {
        return new OptionWriter(Request.builder(Verb.HEARTBEAT))
                .value(Option.NODE, heartbeat.node())
                .value(Option.INCARNATION, heartbeat.incarnation());
    }

    /** @param turnAgeNanos the time since the shard's event loop last finished a turn */
    record Pulse(String node, long incarnation, long turnAgeNanos) implements Heartbeat {
        public Request toRequest() {
            return writerFor(this)
                    .value(Option.TURN_AGE, turnAgeNanos / 1_000_000 + "ms")
                    .builder()
                    .build();
        }
    }

    /** @param catalogVersion the version of the user list that the shard enforces */
    record Report(
            String node,
            long incarnation,
            long epoch,
            long writes,
            long catalogVersion,
            Setup setup,
            Health health,
            ShardLoad load,
            NodeCapacity capacity)
            implements Heartbeat {
        public Request.Builder toBuilder() {
            OptionWriter heartbeat = writerFor(this)
                    .value(Option.EPOCH, epoch)
                    .value(Option.WRITES, writes)
                    .value(Option.USERS, catalogVersion);
            health.addTo(heartbeat);
            setup.addTo(heartbeat);
            load.addTo(heartbeat.builder());
            capacity.addTo(heartbeat.builder());
            return heartbeat.builder();
        }
    }

    /**
     * How the process is configured. A port is 0 if the process has none.
     *
     * @param format the newest that it supports
     * @param clientCapacity the most clients that it can serve; 0 if unknown
     */
    record Setup(
            int format,
            long shards,
            int clusterPort,
            int sentinelPort,
            int replicaPort,
            long clientCapacity) {
        private static Setup of(Request heartbeat) {
            return new Setup(
                    (int) heartbeat.longOption(Option.FORMAT, 0),
                    heartbeat.longOption(Option.SHARDS, 1),
                    (int) heartbeat.longOption(Option.CLUSTER_PORT, 0),
                    (int) heartbeat.longOption(Option.SENTINEL_PORT, 0),
                    (int) heartbeat.longOption(Option.REPLICA_PORT, 0),
                    heartbeat.longOption(Option.CLIENT_CAPACITY, 0));
        }

        private void addTo(OptionWriter heartbeat) {
            heartbeat
                    .value(Option.FORMAT, format)
                    .value(Option.CLUSTER_PORT, clusterPort)
                    .value(Option.SHARDS, shards)
                    .positive(Option.SENTINEL_PORT, sentinelPort)
                    .positive(Option.REPLICA_PORT, replicaPort)
                    .positive(Option.CLIENT_CAPACITY, clientCapacity);
        }
    }

    /**
     * @param unhealthyReason why the shard must not get more slots; null if it may
     * @param suspects the nodes that its gossip suspects to have failed
     * @param unconnected the peers to which it has no connection
     * @param awaitsReplica whether its recovery of the consistency group needs another replica (rule S6)
     */
    record Health(
            SuspectScope store,
            @Nullable String unhealthyReason,
            List<String> suspects,
            List<String> unconnected,
            boolean awaitsReplica,
            SlotSet laggingSlots) {
        private static Health of(Request heartbeat) {
            byte[] lagging = heartbeat.value();
            return new Health(
                    SuspectScope.of(heartbeat.option(Option.STORE)),
                    heartbeat.option(Option.SICK),
                    split(heartbeat.option(Option.SUSPECTS)),
                    split(heartbeat.option(Option.UNCONNECTED)),
                    heartbeat.has(Option.AWAITS_REPLICA),
                    lagging == null
                            ? SlotSet.NONE
                            : SlotSet.parse(new String(lagging, StandardCharsets.US_ASCII)));
        }

        private void addTo(OptionWriter heartbeat) {
            heartbeat
                    .value(Option.STORE, store.word())
                    .value(Option.SICK, unhealthyReason)
                    .value(Option.SUSPECTS, join(suspects))
                    .value(Option.UNCONNECTED, join(unconnected))
                    .flag(Option.AWAITS_REPLICA, awaitsReplica);
            if (!laggingSlots.isEmpty()) {
                heartbeat
                        .builder()
                        .value(laggingSlots.toString().getBytes(StandardCharsets.US_ASCII));
            }
        }

        private static List<String> split(@Nullable String ids) {
            return ids == null ? List.of() : List.of(ids.split(",", -1));
        }

        private static @Nullable String join(List<String> ids) {
            return ids.isEmpty() ? null : String.join(",", ids);
        }
    }
}
