package io.ringkv.simulation;

import io.ringkv.simulation.gossip.GossipMeasurement;
import io.ringkv.simulation.scale.ScaleMeasurement;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.PrintStream;

/**
 * {@code kv sim --gossip} and {@code --scale}: measure a part of a cluster that is too large to simulate as a whole.
 */
final class ScaleOptions {
    private static final int SCALE_NODES_MAX = 2_000;
    private static final int NODES_MAX = 5_000;
    private static final int SECONDS_MAX = 86_400;
    private static final int[] LOSSES = {0, 1, 5};

    @Option(
            names = "--gossip",
            description =
                    "Measure gossip alone, without data: how fast a new view spreads among --nodes "
                            + "(default: 1000), and its cost, over --seconds.")
    private boolean gossip;

    @Option(
            names = "--loss",
            paramLabel = "PERCENT",
            description = "With --gossip: percentage of lost packets (default: 0, then 1, then 5).")
    private @Nullable String loss;

    @Option(
            names = "--scale",
            description =
                    "Measure a coordinator with --nodes (default: 1000): bytes of views, of a "
                            + "node's death, and of heartbeats.")
    private boolean scale;

    boolean isRequested() {
        if (gossip && scale) {
            throw new IllegalArgumentException(
                    "--gossip and --scale are two different measurements; give one of them");
        }
        if (loss != null && !gossip) {
            throw new IllegalArgumentException(
                    "--loss requires --gossip: other runs derive their packet loss from the seed");
        }
        return gossip || scale;
    }

    void run(@Nullable String seed, @Nullable String nodes, long seconds, PrintStream out) {
        if (scale) {
            out.println(ScaleMeasurement.measure(
                    nodes == null
                            ? 1000
                            : (int) OptionNumber.parse("--nodes", nodes, 4, SCALE_NODES_MAX)));
            return;
        }
        long seedValue = seed == null ? 1 : OptionNumber.parse("--seed", seed, 0, Long.MAX_VALUE);
        int size = nodes == null ? 1000 : (int) OptionNumber.parse("--nodes", nodes, 2, NODES_MAX);
        long time = OptionNumber.parse("--seconds", Long.toString(seconds), 1, SECONDS_MAX);
        int[] losses =
                loss == null ? LOSSES : new int[] {(int) OptionNumber.parse("--loss", loss, 0, 50)};
        for (int percent : losses) {
            out.println(GossipMeasurement.measure(seedValue, size, percent, time));
        }
    }
}
