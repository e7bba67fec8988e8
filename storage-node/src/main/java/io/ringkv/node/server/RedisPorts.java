package io.ringkv.node.server;

import io.ringkv.model.access.AnonymousAccess;
import io.ringkv.model.cluster.Port;
import io.ringkv.node.core.config.Durability;
import io.ringkv.runtime.ClientPort;
import io.ringkv.runtime.PortKind;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.UnixSocket;
import io.ringkv.runtime.process.ListenOptions.Tls;
import io.ringkv.runtime.tls.ServerTls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The open ports of a node that speak only RESP. Only a port that the user asked for must be free: a default port that
 * is taken does not keep the node from starting.
 *
 * @param standalone the port on which the node serves all keys, as a standalone Redis; 0 for none
 * @param secure the same with TLS; 0 for none
 * @param cluster the port on which it is one node of a Redis Cluster
 * @param replica the port that the Sentinels list as a replica; 0 for none
 */
record RedisPorts(int standalone, int secure, int cluster, int replica) {
    private static final Logger LOG = LoggerFactory.getLogger(RedisPorts.class);

    /**
     * The ports requested by the options.
     *
     * @param hosts the addresses of the standalone and the TLS port; empty for that of the main port
     * @param standalone 0 for none
     * @param standaloneIfFree whether the node starts without that port if it is taken
     * @param secure the TLS port; 0 for none
     * @param cluster null for the default
     */
    record Requested(
            List<String> hosts,
            int standalone,
            boolean standaloneIfFree,
            boolean hidesCluster,
            @Nullable AnonymousAccess anonymous,
            int secure,
            @Nullable Tls tls,
            @Nullable UnixSocket socket,
            @Nullable Integer cluster) {}

    private interface Opener {
        void open() throws IOException;
    }

    /** @param tls for the TLS port; null if there is none */
    static RedisPorts open(ServerLoop loop, NodeSettings settings, @Nullable ServerTls tls)
            throws IOException {
        Requested wanted = settings.redisPorts();
        SentinelPort.Requested sentinel = settings.sentinel();
        String host = settings.listen().host();
        PortKind kind = wanted.hidesCluster() ? PortKind.REDIS_WITHOUT_CLUSTER : PortKind.REDIS;
        String hostOption = wanted.hosts().isEmpty() ? "--host" : "--redis-host";
        ClientPort plain =
                new ClientPort(kind, hostOption, "--redis-port", wanted.anonymous(), null, null);
        ClientPort secure =
                new ClientPort(kind, hostOption, "--redis-tls-port", wanted.anonymous(), tls, null);
        RedisPorts ports = new RedisPorts(
                openOptional(
                        loop,
                        wanted.standalone(),
                        wanted.standaloneIfFree(),
                        () -> bindAll(loop, settings, wanted.standalone(), plain)),
                openOptional(
                        loop,
                        wanted.secure(),
                        false,
                        () -> bindAll(loop, settings, wanted.secure(), secure)),
                openCluster(loop, settings),
                openOptional(
                        loop,
                        sentinel.replicaPort(),
                        sentinel.ifFree(),
                        () -> loop.bind(host, sentinel.replicaPort(), PortKind.REPLICA)));
        UnixSocket socket = wanted.socket();
        if (socket != null) {
            loop.bind(socket, kind);
        }
        return ports;
    }

    static boolean isAllOfIpv4(String host) {
        return host.matches("-?(\\*|0\\.0\\.0\\.0)");
    }

    static boolean isAllOfIpv6(String host) {
        return host.matches("-?::[*0]?");
    }

    private static void bindAll(
            ServerLoop loop, NodeSettings settings, int port, ClientPort offered)
            throws IOException {
        List<String> hosts = settings.redisPorts().hosts();
        if (hosts.isEmpty()) {
            loop.bind(settings.listen().host(), port, false, offered);
            return;
        }
        // One socket serves all addresses of both families.
        boolean hasAllOfIpv6 = hosts.stream().anyMatch(RedisPorts::isAllOfIpv6);
        if (hosts.stream().anyMatch(RedisPorts::isAllOfIpv4)) {
            loop.bind("0.0.0.0", port, !hasAllOfIpv6, offered);
        }
        for (String host : hosts) {
            boolean isOptional = host.startsWith("-");
            String name = isOptional ? host.substring(1) : host;
            if (!hasAllOfIpv6 && !isAllOfIpv4(host) && (!isOptional || exists(name))) {
                loop.bind(name, port, false, offered);
            }
        }
    }

    private static boolean exists(String host) {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(host, 0));
            return true;
        } catch (IOException missing) {
            LOG.info("this machine lacks the optional address {}", host);
            return false;
        }
    }

    /** Returns what {@code CONFIG GET} reports about the node's options. */
    Map<String, String> parameters(NodeSettings settings, int mainPort, boolean isInMemory) {
        Requested wanted = settings.redisPorts();
        UnixSocket socket = wanted.socket();
        boolean hasOnlyMainPort = standalone == 0 && secure == 0 && socket == null;
        return Map.of(
                "port",
                Integer.toString(hasOnlyMainPort ? mainPort : standalone),
                "tls-port",
                Integer.toString(secure),
                "bind",
                wanted.hosts().isEmpty() || standalone + secure == 0
                        ? settings.listen().host()
                        : String.join(" ", wanted.hosts()),
                "protected-mode",
                Objects.requireNonNullElse(wanted.anonymous(), settings.listen().anonymous())
                                == AnonymousAccess.ANYBODY
                        ? "no"
                        : "yes",
                "unixsocket",
                socket == null ? "" : socket.file().toString(),
                "unixsocketperm",
                Integer.toOctalString(socket == null ? 0 : socket.mode()),
                "proto-max-bulk-len",
                Integer.toString(settings.limits().valueBytesMax()),
                "appendonly",
                isInMemory ? "no" : "yes",
                "appendfsync",
                switch (isInMemory ? Durability.OS : settings.durability()) {
                    case FSYNC -> "always";
                    case INTERVAL -> "everysec";
                    case OS -> "no";
                });
    }

    private static int openOptional(ServerLoop loop, int port, boolean ifFree, Opener opener)
            throws IOException {
        try {
            if (port != 0) {
                opener.open();
            }
            return port;
        } catch (IOException taken) {
            if (!ifFree) {
                throw taken;
            }
            LOG.warn(
                    "port {} is taken, so Redis clients have to use port {}",
                    port,
                    loop.boundPort());
            return 0;
        }
    }

    private static int openCluster(ServerLoop loop, NodeSettings settings) throws IOException {
        String host = settings.listen().host();
        Integer given = settings.redisPorts().cluster();
        if (given != null) {
            return loop.bind(host, given, PortKind.REDIS_CLUSTER);
        }
        int defaultPort =
                settings.listen().port() == 0 ? 0 : Port.forClusterClients(loop.boundPort());
        try {
            return loop.bind(host, defaultPort, PortKind.REDIS_CLUSTER);
        } catch (IOException taken) {
            int free = loop.bind(host, 0, PortKind.REDIS_CLUSTER);
            LOG.warn(
                    "Redis Cluster clients reach this node on port {}, because port {} is"
                            + " taken; --cluster-port chooses one",
                    free,
                    defaultPort);
            return free;
        }
    }
}
