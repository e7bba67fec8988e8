package io.ringkv.node.server;

import io.ringkv.protocol.Port;
import io.ringkv.runtime.PortKind;
import io.ringkv.runtime.ServerLoop;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;

/**
 * The open ports of a node that speak only RESP. Only a port that the user asked for must be free: a default port that
 * is taken does not keep the node from starting.
 *
 * @param standalone the port on which the node serves all keys, as a standalone Redis; 0 for none
 * @param cluster the port on which it is one node of a Redis Cluster
 * @param replica the port that the Sentinels list as a replica; 0 for none
 */
record RedisPorts(int standalone, int cluster, int replica) {
    private static final Logger LOG = LoggerFactory.getLogger(RedisPorts.class);

    /**
     * The ports requested by the options.
     *
     * @param standalone 0 for none
     * @param standaloneIfFree whether the node starts without that port if it is taken
     * @param cluster null for the default
     */
    record Requested(
            int standalone,
            boolean standaloneIfFree,
            boolean hidesCluster,
            @Nullable Integer cluster) {}

    static RedisPorts open(ServerLoop loop, NodeSettings settings) throws IOException {
        Requested wanted = settings.redisPorts();
        SentinelPort.Requested sentinel = settings.sentinel();
        String host = settings.listen().host();
        PortKind kind = wanted.hidesCluster() ? PortKind.REDIS_WITHOUT_CLUSTER : PortKind.REDIS;
        return new RedisPorts(
                openOptional(loop, host, wanted.standalone(), kind, wanted.standaloneIfFree()),
                openCluster(loop, settings),
                openOptional(
                        loop, host, sentinel.replicaPort(), PortKind.REPLICA, sentinel.ifFree()));
    }

    private static int openOptional(
            ServerLoop loop, String host, int port, PortKind kind, boolean ifFree)
            throws IOException {
        try {
            return port == 0 ? 0 : loop.bind(host, port, kind);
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
