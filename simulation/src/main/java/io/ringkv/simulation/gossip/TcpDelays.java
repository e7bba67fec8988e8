package io.ringkv.simulation.gossip;

import java.util.SplittableRandom;

/**
 * The delays of messages on a TCP connection that loses packets. A lost packet is retransmitted after 200 ms, then 400,
 * then 800. A lost handshake packet is retransmitted after a second. No message is lost permanently.
 */
final class TcpDelays {
    private static final long ONE_WAY_NANOS_MAX = 1_000_000L;
    private static final long RETRANSMIT_NANOS = 200_000_000L;
    private static final long HANDSHAKE_RETRANSMIT_NANOS = 1_000_000_000L;

    private final SplittableRandom random;
    private final int lossPercent;

    TcpDelays(SplittableRandom random, int lossPercent) {
        this.random = random;
        this.lossPercent = lossPercent;
    }

    long oneWay() {
        return packet(RETRANSMIT_NANOS);
    }

    /** Returns the duration of the TCP handshake. */
    long handshake() {
        return packet(HANDSHAKE_RETRANSMIT_NANOS) + packet(HANDSHAKE_RETRANSMIT_NANOS);
    }

    private long packet(long retransmitNanos) {
        long delay = random.nextLong(ONE_WAY_NANOS_MAX);
        for (long wait = retransmitNanos; random.nextInt(100) < lossPercent; wait *= 2) {
            delay += wait;
        }
        return delay;
    }
}
