package io.ringkv.coordinator.core.liveness;

import io.ringkv.coordinator.core.connection.ConnectionOwner;
import io.ringkv.coordinator.core.connection.CoordinatorHello;
import io.ringkv.model.actor.Network;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Probes nodes over short-lived connections, with one request each: whether a node responds at its advertised address,
 * or, with {@code PROBE}, whether it reaches another node.
 */
public final class Probing implements ConnectionOwner {
    private static final long TIMEOUT_NANOS = 1_500_000_000L;
    private static final String PROBE_TAG = "p";

    /** The result of a probe. */
    public enum ProbeResult {
        REACHED,
        NOT_REACHED,
        /** The node that should have probed the target did not reply. */
        NONE
    }

    private record PendingProbe(
            String targetId,
            @Nullable Member prober,
            Member target,
            BiConsumer<String, ProbeResult> onResult,
            long deadline) {}

    private final Network network;
    private final String secret;
    private final Supplier<View> view;
    private final Map<Long, PendingProbe> inFlight = new LinkedHashMap<>();

    public Probing(Network network, String secret, Supplier<View> view) {
        this.view = view;
        this.network = network;
        this.secret = secret;
    }

    @Override
    public boolean owns(long connection) {
        return inFlight.containsKey(connection);
    }

    /** Checks whether a node responds to this process at its advertised address. */
    public void ping(long now, Member node, BiConsumer<String, ProbeResult> onResult) {
        inFlight.put(
                network.connect(node, view.get()),
                new PendingProbe(node.id(), null, node, onResult, now + TIMEOUT_NANOS));
    }

    /** Checks whether one node reaches another. */
    void probe(long now, Member via, Member target, BiConsumer<String, ProbeResult> onResult) {
        inFlight.put(
                network.connect(via, view.get()),
                new PendingProbe(target.id(), via, target, onResult, now + TIMEOUT_NANOS));
    }

    @Override
    public void connected(long connection) {
        PendingProbe pending = inFlight.get(connection);
        if (pending == null) {
            return;
        }
        Member prober = pending.prober;
        network.request(
                connection,
                CoordinatorHello.with(secret)
                        .option(Option.TO, prober == null ? pending.target.id() : prober.id())
                        .build());
        network.request(
                connection,
                prober == null
                        ? Request.builder(Verb.PING).tag(PROBE_TAG).build()
                        : Request.builder(Verb.PROBE)
                                .tag(PROBE_TAG)
                                .argument(pending.target.host())
                                .argument(Integer.toString(pending.target.port()))
                                .build());
    }

    @Override
    public void reply(long connection, Reply reply) {
        PendingProbe pending = inFlight.get(connection);
        if (pending == null) {
            return;
        }
        boolean isProbeReply = PROBE_TAG.equals(reply.tag());
        if (!isProbeReply && reply.isOk()) {
            return;
        }
        inFlight.remove(connection);
        network.close(connection);
        pending.onResult.accept(
                pending.targetId,
                pending.prober == null
                        ? reached(isProbeReply)
                        : isProbeReply && reply.isOk()
                                ? reached("1".equals(reply.field("reachable")))
                                : ProbeResult.NONE);
    }

    private static ProbeResult reached(boolean reachable) {
        return reachable ? ProbeResult.REACHED : ProbeResult.NOT_REACHED;
    }

    @Override
    public void disconnected(long connection) {
        PendingProbe pending = inFlight.remove(connection);
        if (pending != null) {
            pending.onResult.accept(
                    pending.targetId,
                    pending.prober == null ? ProbeResult.NOT_REACHED : ProbeResult.NONE);
        }
    }

    @Override
    public void tick(long now) {
        for (Map.Entry<Long, PendingProbe> entry : new LinkedHashMap<>(inFlight).entrySet()) {
            if (entry.getValue().deadline <= now) {
                network.close(entry.getKey());
                disconnected(entry.getKey());
            }
        }
    }
}
