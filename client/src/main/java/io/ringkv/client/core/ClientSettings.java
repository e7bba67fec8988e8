package io.ringkv.client.core;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The settings of a client.
 *
 * @param name the client's name, shown to the servers
 * @param seeds the known coordinators or nodes; the client discovers the others from the view
 * @param connectTimeoutNanos the timeout of one connection attempt, including HELLO
 * @param pendingRequestsMax the limit of pending requests; more are refused as BUSY
 * @param pipelineMax the limit of in-flight requests on one connection; more are queued in the client
 * @param login the {@code AUTH} request that each connection sends first; null for none
 */
public record ClientSettings(
        String name,
        List<Address> seeds,
        long connectTimeoutNanos,
        int pendingRequestsMax,
        int pipelineMax,
        @Nullable Request login) {
    private static final long CONNECT_NANOS_MAX = 2_000_000_000L;
    private static final long CONNECT_NANOS_MIN = 500_000_000L;

    /**
     * The total time for trying all seeds in sequence. It is less than a command's timeout, so that seeds after
     * unresponsive ones are still tried.
     */
    private static final long ALL_SEEDS_NANOS = 4_000_000_000L;

    public ClientSettings {
        seeds = List.copyOf(seeds);
        if (seeds.isEmpty()) {
            throw new IllegalArgumentException("a client needs the address of at least one server");
        }
    }

    public static ClientSettings of(String name, List<Address> seeds) {
        long each = ALL_SEEDS_NANOS / Math.max(1, seeds.size());
        long connect = Math.max(CONNECT_NANOS_MIN, Math.min(CONNECT_NANOS_MAX, each));
        return new ClientSettings(name, seeds, connect, 65_536, 512, null);
    }

    /** Returns these settings with the given AUTH request; null for no login. */
    public ClientSettings withLogin(@Nullable Request auth) {
        return new ClientSettings(
                name, seeds, connectTimeoutNanos, pendingRequestsMax, pipelineMax, auth);
    }
}
