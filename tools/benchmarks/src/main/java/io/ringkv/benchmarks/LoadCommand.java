package io.ringkv.benchmarks;

import io.ringkv.client.RingKvClient;
import io.ringkv.client.bench.ConnectionSetup;
import io.ringkv.client.bench.LoadGenerator;
import io.ringkv.client.bench.LoadStats;
import io.ringkv.client.bench.LoadTarget;
import io.ringkv.client.bench.NumberedKeys;
import io.ringkv.client.bench.Placements;
import io.ringkv.client.bench.ReplyLine;
import io.ringkv.client.bench.RequestMix;
import io.ringkv.client.bench.RingKvWorkload;
import io.ringkv.client.bench.Values;
import io.ringkv.client.core.HostAndPort;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs load against a cluster with 50 connections, or {@code -Dconnections}, and prints one result line. Its arguments
 * are {@code ringkv|cluster put|get host:port pipeline seconds pid,pid,...}, where {@code ringkv} is the text protocol
 * and {@code cluster} is RESP.
 */
public final class LoadCommand {
    private static final int CONNECTIONS = Integer.getInteger("connections", 50);
    private static final NumberedKeys KEYS = NumberedKeys.of("key:", 100_000);
    private static final Values VALUES = new Values(100, 100);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private LoadCommand() {}

    public static void main(String[] args) throws IOException {
        if (args.length != 6) {
            System.err.println(
                    "usage: ringkv|cluster put|get host:port pipeline seconds pid,pid,...");
            System.exit(2);
        }
        List<Long> pids =
                Arrays.stream(args[5].split(",", -1)).map(Long::parseLong).toList();
        int pipeline = Integer.parseInt(args[3]);
        Duration time = Duration.ofNanos((long) (Double.parseDouble(args[4]) * 1e9));
        List<LoadTarget> targets = targets(args[0], args[1], HostAndPort.parse(args[2]));
        try (LoadGenerator generator = new LoadGenerator(targets, pipeline, TIMEOUT)) {
            if (generator.connect() < CONNECTIONS) {
                throw new IOException(generator.connectError());
            }
            generator.run(LoadGenerator.CLOSED_LOOP, time.dividedBy(2));
            requireNoErrors(generator.takeStats());
            double before = CpuTime.seconds(pids);
            LoadGenerator.Run run = generator.run(LoadGenerator.CLOSED_LOOP, time);
            double cpu = CpuTime.seconds(pids) - before;
            Histogram micros = requireNoErrors(generator.takeStats());
            System.out.printf(
                    Locale.ROOT,
                    "%s %s pipeline=%d ops/s=%.0f p50=%.2fms p99=%.2fms cpu=%.2fs/M%n",
                    args[0],
                    args[1],
                    pipeline,
                    micros.getTotalCount() / run.seconds(),
                    micros.getValueAtPercentile(50) / 1e3,
                    micros.getValueAtPercentile(99) / 1e3,
                    cpu * 1e6 / micros.getTotalCount());
        }
    }

    private static List<LoadTarget> targets(String system, String operation, HostAndPort server)
            throws IOException {
        boolean puts = !operation.equals("get");
        return switch (system) {
            case "ringkv" -> {
                RequestMix mix = new RequestMix(puts ? 0 : 100, VALUES, "");
                yield Placements.targets(
                        byPrimary(server),
                        CONNECTIONS,
                        ConnectionSetup.PLAIN,
                        (keys, seed) -> new RingKvWorkload(mix, keys, seed));
            }
            case "cluster" ->
                Placements.targets(
                        ClusterNodes.byPrimary(
                                new InetSocketAddress(server.host(), server.port()), KEYS),
                        CONNECTIONS,
                        ConnectionSetup.PLAIN,
                        (keys, seed) -> new RedisWorkload(!puts, VALUES, keys, seed));
            default -> throw new IllegalArgumentException("there is no protocol " + system);
        };
    }

    private static Map<String, NumberedKeys> byPrimary(HostAndPort server) {
        try (RingKvClient client = RingKvClient.connect("load", List.of(server))) {
            return Placements.byPrimary(Placements.view(client, 0).join(), 0, KEYS);
        }
    }

    /**
     * Returns the latencies. Throws if a request was refused, which would invalidate a comparison; absent keys are
     * allowed.
     */
    private static Histogram requireNoErrors(LoadStats stats) {
        if (stats.errors().keySet().stream().anyMatch(code -> !code.equals(ReplyLine.ABSENT))) {
            throw new IllegalStateException("unexpected replies: " + stats.errors());
        }
        return stats.micros();
    }
}
