package io.ringkv.integration.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ClientCalls;
import io.ringkv.grpc.GrpcCommand;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerMain;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Map;

/** Tests the health and reflection services of {@code kv grpc}, which load balancers and tools use. */
@Tag("process")
class GrpcHealthTest {
    private static final String SERVICE = "ringkv.v1.KeyValue";

    private static ServingStatus health(ManagedChannel channel, String service) {
        return HealthGrpc.newBlockingStub(channel)
                .check(HealthCheckRequest.newBuilder().setService(service).build())
                .getStatus();
    }

    @Test
    void the_health_status_tracks_the_cluster_and_old_tools_can_list_the_service()
            throws IOException {
        try (RealCluster cluster = RealCluster.embedded(1)) {
            int port = Tool.freePort();
            GrpcCommand command = new GrpcCommand();
            String server = "--server=" + cluster.nodes().get(0).address();
            assertThat(ServerMain.problems(command, Map.of(), "--port=" + port, server))
                    .isEmpty();
            ServerCommand.Running running = command.start(failure -> {});
            ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                            "127.0.0.1", port, InsecureChannelCredentials.create())
                    .build();
            try {
                Await.until(
                        "the health status is SERVING",
                        Tool.TIMEOUT,
                        () -> health(channel, SERVICE) == ServingStatus.SERVING);
                assertThat(servicesByAlphaReflection(channel)).contains(SERVICE);

                RealServer.abort(cluster.nodes());

                Await.until(
                        "the health status is NOT_SERVING",
                        Tool.TIMEOUT,
                        () -> health(channel, SERVICE) == ServingStatus.NOT_SERVING);
                assertThat(health(channel, "")).isEqualTo(ServingStatus.SERVING);
            } finally {
                channel.shutdownNow();
                running.stop();
            }
        }
    }

    @SuppressWarnings("deprecation")
    private static String servicesByAlphaReflection(ManagedChannel channel) {
        return ClientCalls.blockingServerStreamingCall(
                        channel,
                        io.grpc.reflection.v1alpha.ServerReflectionGrpc
                                .getServerReflectionInfoMethod(),
                        CallOptions.DEFAULT,
                        io.grpc.reflection.v1alpha.ServerReflectionRequest.newBuilder()
                                .setListServices("")
                                .build())
                .next()
                .toString();
    }
}
