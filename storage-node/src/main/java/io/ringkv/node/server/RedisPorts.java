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
 */
record RedisPorts(int standalone, int cluster) {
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
        return new RedisPorts(openStandalone(loop, settings), openCluster(loop, settings));
    }

    private static int openStandalone(ServerLoop loop, NodeSettings settings) throws IOException {
        Requested wanted = settings.redisPorts();
        if (wanted.standalone() == 0) {
            return 0;
        }
        try {
            return loop.bind(
                    settings.listen().host(),
                    wanted.standalone(),
                    wanted.hidesCluster() ? PortKind.REDIS_WITHOUT_CLUSTER : PortKind.REDIS);
        } catch (IOException taken) {
            if (!wanted.standaloneIfFree()) {
                throw taken;
            }
            LOG.warn(
                    "port {} is taken, so Redis clients have to use port {}",
                    wanted.standalone(),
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
