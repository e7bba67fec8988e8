package io.ringkv.node.server;

import io.ringkv.model.access.AnonymousAccess;
import io.ringkv.model.access.Catalog;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.sentinel.SentinelActor;
import io.ringkv.runtime.ClientPort;
import io.ringkv.runtime.PortKind;
import io.ringkv.runtime.ProcessShards;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.tls.ServerTls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The Sentinel port of a node, with its event loop. */
final class SentinelPort implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SentinelPort.class);

    /** No argument is longer than a password. */
    private static final Limits LIMITS = Limits.DEFAULT.withValueBytesMax(8 << 10);

    /**
     * The options of the port.
     *
     * @param port 0 for none
     * @param replicaPort the port that the Sentinels list as a replica; 0 for none
     * @param ifFree whether the node starts without these ports if they are taken
     */
    record Requested(
            int port, int replicaPort, boolean ifFree, List<String> names, boolean needsLogin) {}

    private final Requested requested;
    private final @Nullable ServerLoop loop;

    private SentinelPort(Requested requested, @Nullable ServerLoop loop) {
        this.requested = requested;
        this.loop = loop;
    }

    static SentinelPort open(
            NodeSettings settings,
            ProcessShards shards,
            ServerTls tls,
            Consumer<Throwable> onFailure)
            throws IOException {
        Requested requested = settings.sentinel();
        if (requested.port == 0) {
            return new SentinelPort(requested, null);
        }
        ServerLoop loop = ServerLoop.create(
                "sentinel",
                shards.withSameLimits(),
                0,
                LIMITS,
                settings.listen().slowAfter(),
                onFailure);
        loop.useTls(tls);
        try {
            // Without a login, a Sentinel tells only the addresses of nodes.
            loop.bind(
                    settings.listen().host(),
                    requested.port,
                    false,
                    ClientPort.of(
                            PortKind.SENTINEL,
                            requested.needsLogin ? null : AnonymousAccess.ANYBODY));
            return new SentinelPort(requested, loop);
        } catch (IOException taken) {
            loop.close();
            if (!requested.ifFree) {
                throw taken;
            }
            LOG.warn("port {} is taken, so this node is no Sentinel", requested.port);
            return new SentinelPort(requested, null);
        }
    }

    /** Returns 0 if the node has no such port. */
    int port() {
        return loop == null ? 0 : requested.port;
    }

    void start(
            String node,
            Supplier<View> view,
            BooleanSupplier hasCoordinator,
            Supplier<Catalog> catalog) {
        if (loop != null) {
            loop.run(new SentinelActor(
                    node,
                    requested.names,
                    loop.network(),
                    loop.memory(),
                    view,
                    hasCoordinator,
                    requested.needsLogin ? catalog : () -> Catalog.NONE));
        }
    }

    @Override
    public void close() {
        if (loop != null) {
            loop.close();
        }
    }
}
