package io.ringkv.node.server;

import io.ringkv.model.access.AnonymousAccess;
import io.ringkv.model.cluster.Port;
import io.ringkv.runtime.UnixSocket;
import io.ringkv.runtime.process.ListenOptions.ClientCertificates;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.process.ListenOptions.Tls;
import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The options of a node's ports for Redis clients. */
public final class RedisPortOptions {
    @Option(
            names = "--redis-port",
            defaultValue = "0",
            paramLabel = "PORT",
            description = "An additional port that speaks only the Redis protocol, inline commands"
                    + " included. With 6379, redis-cli needs no arguments (default: 0, for none).")
    private String redisPort = "0";

    @Option(
            names = "--hide-cluster",
            arity = "0..1",
            fallbackValue = "true",
            defaultValue = "true",
            paramLabel = "true|false",
            description =
                    "Whether the Redis port refuses CLUSTER as a single Redis does, so that clients that probe for a cluster stay in standalone mode (default: ${DEFAULT-VALUE}).")
    private boolean hideCluster = true;

    @Option(
            names = "--redis-port-if-free",
            description = "Starts without the Redis port if another program has it.")
    private boolean redisPortIfFree;

    @Option(
            names = "--redis-host",
            paramLabel = "HOST[,...]",
            description =
                    "Addresses of the Redis port and the Redis TLS port, as for Redis' bind: * is every IPv4 address, ::* every IPv6 address, and one that starts with - may be missing (default: --host).")
    private @Nullable String redisHosts;

    @Option(
            names = "--redis-protected-mode",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description =
                    "Whether those ports refuse other machines while the default user has no password (default: as --anonymous says).")
    private @Nullable Boolean protectedMode;

    @Option(
            names = "--redis-tls-port",
            defaultValue = "0",
            paramLabel = "PORT",
            description = "A Redis port that requires TLS (default: 0, for none).")
    private String tlsPort = "0";

    @Option(
            names = "--redis-tls-cert",
            paramLabel = "FILE",
            description = "Certificate chain (PEM) of that port.")
    private @Nullable String tlsCert;

    @Option(
            names = "--redis-tls-key",
            paramLabel = "FILE",
            description = "Its private key (PEM, PKCS #8, not encrypted).")
    private @Nullable String tlsKey;

    @Option(
            names = "--redis-tls-client-ca",
            paramLabel = "FILE",
            description = "CAs (PEM) of the client certificates on that port.")
    private @Nullable String tlsClientCa;

    @Option(
            names = "--redis-tls-clients",
            defaultValue = "required",
            paramLabel = "required|login|required-login",
            description =
                    "With those CAs, whether every client needs a certificate, and whether its CN logs the client in (default: ${DEFAULT-VALUE}).")
    private String tlsClients = "required";

    @Option(
            names = "--unixsocket",
            paramLabel = "FILE",
            description = "A Unix socket for Redis clients.")
    private @Nullable String unixSocket;

    @Option(
            names = "--unixsocketperm",
            defaultValue = "700",
            paramLabel = "MODE",
            description =
                    "Its permissions in octal digits (default: ${DEFAULT-VALUE}, for its owner only).")
    private String unixSocketMode = "700";

    @Option(
            names = "--cluster-port",
            paramLabel = "PORT",
            description =
                    "Port on which this node serves Redis Cluster clients; 0 picks a free port (default: --port plus 10000).")
    private @Nullable String clusterPort;

    @Option(
            names = "--sentinel-port",
            defaultValue = "0",
            paramLabel = "PORT",
            description =
                    "Port on which this node answers as a Redis Sentinel, usually 26379 (default: 0, for none).")
    private String sentinelPort = "0";

    @Option(
            names = "--replica-port",
            defaultValue = "0",
            paramLabel = "PORT",
            description =
                    "Port that the Sentinels list as a replica, for clients that read from replicas (default: 0, for none).")
    private String replicaPort = "0";

    /** For the quickstart, like {@code --redis-port-if-free}. */
    @Option(names = "--sentinel-port-if-free", hidden = true)
    private boolean sentinelPortIfFree;

    @Option(
            names = "--sentinel-name",
            defaultValue = "mymaster",
            paramLabel = "NAMES",
            description =
                    "Master names that Sentinel clients ask for, separated by commas (default: ${DEFAULT-VALUE}).")
    private String sentinelNames = "mymaster";

    @Option(
            names = "--sentinel-auth",
            description = "Requires the same login on the Sentinel port as on the main port.")
    private boolean sentinelAuth;

    /** Whether the node cannot start unless this port is free for {@code --redis-port}. */
    public boolean needsRedisPort(int port) {
        return port != 0 && !redisPortIfFree && redisPort.equals(Integer.toString(port));
    }

    RedisPorts.Requested redisPorts(Problems problems, Listen listen) {
        int standalone = problems.number("--redis-port", redisPort, 0, Port.MAX);
        Integer cluster = clusterPort == null
                ? null
                : problems.number("--cluster-port", clusterPort, 0, Port.MAX);
        if (needsRedisPort(listen.port())) {
            problems.add("--redis-port=" + standalone + " is also the --port; choose another");
        }
        if (standalone != 0 && cluster != null && standalone == cluster) {
            problems.add(
                    "--redis-port=" + standalone + " is also the --cluster-port; choose another");
        }
        int secure = problems.number("--redis-tls-port", tlsPort, 0, Port.MAX);
        if (secure != 0 && (secure == standalone || secure == listen.port())) {
            problems.add("--redis-tls-port=" + secure + " is also the "
                    + (secure == standalone ? "--redis-port" : "--port") + "; choose another");
        }
        return new RedisPorts.Requested(
                hosts(problems),
                standalone,
                redisPortIfFree,
                hideCluster,
                protectedMode == null
                        ? null
                        : protectedMode ? AnonymousAccess.LOCAL : AnonymousAccess.ANYBODY,
                secure,
                secure == 0 ? null : tls(problems),
                unixSocket(problems),
                cluster);
    }

    private List<String> hosts(Problems problems) {
        if (redisHosts == null) {
            return List.of();
        }
        List<String> hosts =
                Stream.of(redisHosts.split(",", -1)).map(String::strip).toList();
        if (!hosts.stream()
                .allMatch(host -> host.matches("-?([A-Za-z0-9._:%][A-Za-z0-9._:%-]*|\\*|::\\*)"))) {
            problems.add("--redis-host=" + redisHosts
                    + " is not a list of addresses, such as 127.0.0.1,-::1");
        }
        if (hosts.stream().anyMatch(RedisPorts::isAllOfIpv6)
                && hosts.stream().noneMatch(RedisPorts::isAllOfIpv4)) {
            problems.add(
                    "--redis-host=" + redisHosts
                            + " has every IPv6 address, which would include those of IPv4; add *, or name single addresses");
        }
        return hosts;
    }

    private @Nullable Tls tls(Problems problems) {
        if (tlsCert == null || tlsKey == null) {
            problems.add(
                    "--redis-tls-port needs a certificate; give --redis-tls-cert and --redis-tls-key");
            return null;
        }
        return new Tls(
                problems.file("--redis-tls-cert", tlsCert),
                problems.file("--redis-tls-key", tlsKey),
                true,
                tlsClientCa == null ? null : problems.file("--redis-tls-client-ca", tlsClientCa),
                problems.enumValue("--redis-tls-clients", tlsClients, ClientCertificates.class));
    }

    private @Nullable UnixSocket unixSocket(Problems problems) {
        if (unixSocket == null) {
            return null;
        }
        if (!unixSocketMode.matches("0?[0-7]{3}")) {
            problems.add("--unixsocketperm=" + unixSocketMode
                    + " must be three octal digits, such as 770");
            return null;
        }
        if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            problems.add(
                    "--unixsocket needs POSIX permissions, which this system lacks; use a TCP port");
            return null;
        }
        Path file = Path.of(unixSocket).toAbsolutePath();
        if (!Files.isDirectory(file.resolveSibling("."))) {
            problems.add(
                    "--unixsocket=" + unixSocket + " is not in a directory that exists; create it");
        }
        return new UnixSocket(file, Integer.parseInt(unixSocketMode, 8));
    }

    SentinelPort.Requested sentinel(Problems problems, Listen listen) {
        int port = problems.number("--sentinel-port", sentinelPort, 0, Port.MAX);
        checkSentinelPortIsNot(problems, "--port", Integer.toString(listen.port()));
        checkSentinelPortIsNot(problems, "--redis-port", redisPort);
        checkSentinelPortIsNot(problems, "--cluster-port", clusterPort);
        checkSentinelPortIsNot(problems, "--replica-port", replicaPort);
        List<String> names = Stream.of(sentinelNames.split(",", -1)).distinct().toList();
        names.forEach(name -> problems.name("--sentinel-name", name));
        return new SentinelPort.Requested(
                port,
                problems.number("--replica-port", replicaPort, 0, Port.MAX),
                sentinelPortIfFree,
                names,
                sentinelAuth);
    }

    private void checkSentinelPortIsNot(Problems problems, String option, @Nullable String port) {
        if (!sentinelPortIfFree && !sentinelPort.equals("0") && sentinelPort.equals(port)) {
            problems.add("--sentinel-port=" + port + " is also the " + option + "; choose another");
        }
    }
}
