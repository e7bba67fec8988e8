package io.ringkv.cli.bench;

import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Maps keys and connections to primaries, as a cluster-aware client does. */
public final class Placements {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private Placements() {}

    /** Completes with the cluster's view, or with an empty view if its epoch is not above the given one. */
    public static CompletableFuture<View> view(RingKvClient client, long epoch) {
        Request request =
                Request.builder(Verb.GET_VIEW).option(Option.IF_NEWER, epoch).build();
        return ProtocolAccess.send(client, request, TIMEOUT).thenApply(reply -> {
            byte[] block = reply.block();
            return block == null ? View.none() : ViewCodec.decode(block);
        });
    }

    /** Groups the keys by the address of their primary. */
    public static Map<String, NumberedKeys> byPrimary(View view, int database, NumberedKeys keys) {
        return keys.groupBy(key -> {
            Member primary = view.primaryOf(Slots.of(database, key));
            return primary == null ? null : primary.address();
        });
    }

    /**
     * Returns a target for each connection. Servers get connections in proportion to their share of the keys.
     *
     * @param keys the keys of each server, by address; must not be empty
     * @param workload creates a connection's workload from its keys and its index
     */
    public static List<LoadTarget> targets(
            Map<String, NumberedKeys> keys,
            int connections,
            ConnectionSetup setup,
            BiFunction<NumberedKeys, Integer, Workload> workload) {
        long totalKeys = keys.values().stream().mapToLong(NumberedKeys::size).sum();
        List<LoadTarget> targets = new ArrayList<>();
        long cumulativeKeys = 0;
        for (Map.Entry<String, NumberedKeys> server : keys.entrySet()) {
            cumulativeKeys += server.getValue().size();
            Address address = Address.parse(server.getKey());
            while (targets.size() < Math.round((double) cumulativeKeys * connections / totalKeys)) {
                targets.add(new LoadTarget(
                        new InetSocketAddress(address.host(), address.port()),
                        setup,
                        workload.apply(server.getValue(), targets.size())));
            }
        }
        return targets;
    }
}
