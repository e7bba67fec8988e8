package io.ringkv.simulation.settings;

import java.util.SplittableRandom;

/**
 * The network's effects on messages. A connection behaves like TCP: a lost packet delays the bytes after it, but
 * nothing is lost, repeated or reordered. Messages on different connections have no order.
 *
 * @param delayNanosMax the longest one-way delay of a message
 * @param lostPercent the percentage of messages that are retransmitted, and take up to 20 times as long
 * @param slowNode the node whose messages all take {@code slowFactor} times as long; 0 for none
 * @param silentBreakNanos the time until the other end notices that a machine has lost its power
 */
public record NetworkSettings(
        long delayNanosMax, int lostPercent, int slowNode, int slowFactor, long silentBreakNanos) {
    private static final long MS = 1_000_000L;

    static NetworkSettings draw(SplittableRandom random) {
        return new NetworkSettings(
                (1 + random.nextInt(5)) * MS,
                random.nextInt(10),
                random.nextInt(4) == 0 ? 1 + random.nextInt(3) : 0,
                5 + random.nextInt(20),
                (5 + random.nextInt(11)) * 1_000L * MS);
    }

    @Override
    public String toString() {
        return "delays of up to " + delayNanosMax / MS + " ms, " + lostPercent
                + " % of packets lost, "
                + (slowNode == 0
                        ? "no slow machine"
                        : "n" + slowNode + " " + slowFactor + " times as slow")
                + ", " + silentBreakNanos / MS + " ms until peers notice a power cut";
    }
}
