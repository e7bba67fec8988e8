package io.ringkv.grpc;

import io.grpc.BindableService;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.TlsServerCredentials;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.Tls;
import io.ringkv.model.cluster.Port;
import io.ringkv.options.CommandException;
import io.ringkv.options.ConnectionOptions;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.LogFormat;
import io.ringkv.runtime.process.LogSetup;
import io.ringkv.runtime.process.Problems;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.runtime.process.Version;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** {@code kv grpc}: a gateway that forwards gRPC calls to a cluster. */
@Command(
        name = "kv grpc",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Serves the keys of a cluster over gRPC. Each call logs in with its own"
                + " authorization header; --user serves only the health check.",
        footer = {
            "",
            "Every option can also be a variable (--port: KV_PORT) or a line of --config",
            "(port=...); the command line wins over the variable, and that over the file."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {"0:stopped by a signal", "1:could not start", "2:usage"})
public final class GrpcCommand implements ServerCommand {
    private static final int PORT = 9090;
    private static final int CALLS_PER_CONNECTION_MAX = 100;
    private static final long STOP_SECONDS_MAX = 5;

    @Option(
            names = "--port",
            defaultValue = "" + PORT,
            paramLabel = "PORT",
            description = "Port to listen on; 0 takes a free one (default: ${DEFAULT-VALUE}).")
    private String port = "" + PORT;

    @Option(
            names = "--host",
            defaultValue = Address.LOOPBACK,
            paramLabel = "HOST",
            description = "Address to listen on (default: ${DEFAULT-VALUE}).")
    private String host = Address.LOOPBACK;

    @Option(
            names = "--grpc-cert",
            paramLabel = "FILE",
            description = "Certificate chain (PEM). The port then speaks TLS only.")
    private @Nullable String certificate;

    @Option(
            names = "--grpc-key",
            paramLabel = "FILE",
            description = "The certificate's key (PEM, PKCS #8, not encrypted).")
    private @Nullable String key;

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Properties file: port=9090 and so on.")
    @Nullable
    String config;

    private InetSocketAddress address = new InetSocketAddress(0);
    private @Nullable PortCertificate portCertificate;
    private List<Address> servers = List.of();

    public static void main(String[] args) {
        ServerMain.run(new GrpcCommand(), args);
    }

    @Override
    public void check(Problems problems) {
        address = new InetSocketAddress(host, problems.number("--port", port, 0, Port.MAX));
        if (address.isUnresolved()) {
            problems.add("--host=" + host + " is not an address of this machine; give one, such as "
                    + Address.LOOPBACK);
        }
        if (certificate != null && key != null) {
            loadCertificate(problems, certificate, key);
        } else if (certificate != null || key != null) {
            problems.add("--grpc-cert and --grpc-key belong together; give both, or neither");
        }
        try {
            connection.validate(System.getenv());
            servers = connection.servers(System.getenv());
        } catch (CommandException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }

    private void loadCertificate(Problems problems, String chain, String keyPath) {
        Path chainFile = problems.file("--grpc-cert", chain);
        Path keyFile = problems.file("--grpc-key", keyPath);
        if (problems.isEmpty()) {
            try {
                portCertificate = new PortCertificate(chainFile, keyFile);
            } catch (IOException e) {
                problems.add("--grpc-cert=" + chain + " cannot be used: " + e.getMessage());
            }
        }
    }

    @Override
    public Running start(Consumer<Throwable> onFailure) throws IOException {
        LogSetup.startAsync(LogFormat.TEXT);
        BrokenConnections.installLogFilter();
        RingKvClient cluster = connection.connect("grpc", servers, System.getenv());
        HealthStatusManager health = new HealthStatusManager();
        health.setStatus("", ServingStatus.SERVING);
        ClusterHealth clusterHealth = new ClusterHealth(cluster, health);
        clusterHealth.start();
        Tls tls = connection.tls(System.getenv());
        CallerClients callers =
                new CallerClients(login -> ProtocolAccess.connect("grpc", servers, login, tls));
        Server server = NettyServerBuilder.forAddress(address, serverCredentials())
                .directExecutor()
                .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
                .addService(ServerInterceptors.intercept(
                        new KeyValueService(callers), new Caller.Interceptor()))
                .addService(health.getHealthService())
                .addService(ProtoReflectionServiceV1.newInstance())
                .addService(alphaReflection())
                .build()
                .start();
        return new Started(server, cluster, callers, clusterHealth, host, servers);
    }

    /** Python's gRPC library and evans support only this version of reflection. */
    @SuppressWarnings("deprecation")
    private static BindableService alphaReflection() {
        return io.grpc.protobuf.services.ProtoReflectionService.newInstance();
    }

    private ServerCredentials serverCredentials() {
        PortCertificate keyManager = portCertificate;
        if (keyManager == null) {
            return InsecureServerCredentials.create();
        }
        keyManager.watch(DaemonThreads.scheduler("tls"));
        return TlsServerCredentials.newBuilder().keyManager(keyManager).build();
    }

    private record Started(
            Server server,
            RingKvClient cluster,
            CallerClients callers,
            ClusterHealth health,
            String host,
            List<Address> servers)
            implements Running {
        @Override
        public String ready() {
            return "ready grpc on " + new Address(host, server.getPort()) + " for the cluster of "
                    + servers.stream().map(Address::toString).collect(Collectors.joining(","));
        }

        /** Gives in-flight calls a few seconds to finish, and then shuts down. */
        @Override
        public void stop() {
            health.stop();
            server.shutdown();
            try {
                server.awaitTermination(STOP_SECONDS_MAX, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            server.shutdownNow();
            callers.close();
            cluster.close();
        }
    }
}
