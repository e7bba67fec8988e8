package io.ringkv.grpc;

import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.core.Health;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Polls the cluster, and sets the gRPC health status of the service {@code KeyValue} accordingly. */
final class ClusterHealth {
    private static final String SERVICE = "ringkv.v1.KeyValue";

    private final RingKvClient cluster;
    private final HealthStatusManager health;
    private volatile boolean stopped;

    ClusterHealth(RingKvClient cluster, HealthStatusManager health) {
        this.cluster = cluster;
        this.health = health;
    }

    void start() {
        health.setStatus(SERVICE, ServingStatus.NOT_SERVING);
        poll();
    }

    private void poll() {
        if (stopped) {
            return;
        }
        var unused = ProtocolAccess.send(
                        cluster, Request.of(Verb.STATUS), RingKvClient.DEFAULT_TIMEOUT)
                .whenComplete((status, unreachable) -> {
                    health.setStatus(
                            SERVICE,
                            serves(status) ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
                    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::poll);
                });
    }

    /**
     * Whether the cluster can serve calls. A partial outage still counts as serving: otherwise all gateways would leave
     * the load balancer, and no key would be served.
     */
    private static boolean serves(@Nullable Reply status) {
        if (status == null || status.isError()) {
            // The user may have access to keys but not to the status.
            return status != null && status.isError(ErrorCode.NOT_AUTHORIZED);
        }
        long unavailable = status.longField("unavailable", 0);
        return Health.of(status) != Health.UNAVAILABLE
                || unavailable > 0 && unavailable < SlotSet.HASH_SLOTS.size();
    }

    /** Reports all services as NOT_SERVING from now on. */
    void stop() {
        stopped = true;
        health.enterTerminalState();
    }
}
