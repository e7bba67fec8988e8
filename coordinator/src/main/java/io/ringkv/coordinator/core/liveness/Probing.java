package io.ringkv.coordinator.core.liveness;

import io.ringkv.coordinator.core.connection.CoordinatorHello;
import io.ringkv.coordinator.core.connection.Inquirer;
import io.ringkv.model.actor.Network;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Probes nodes over short-lived connections, with one request each: whether a node responds at its advertised address,
 * or, with {@code PROBE}, whether it reaches another node.
 */
public final class Probing extends Inquirer {
    private static final long TIMEOUT_NANOS = 1_500_000_000L;
    private static final String PROBE_TAG = "p";

    /** The result of a probe. */
    public enum ProbeResult {
        REACHED,
        NOT_REACHED,
        /** The node that should have probed the target did not reply. */
        NONE
    }

    private final String secret;
    private final Supplier<View> view;

    public Probing(Network network, String secret, Supplier<View> view) {
        super(network);
        this.view = view;

        this.secret = secret;
    }

    /** Checks whether a node responds to this process at its advertised address. */
    public void ping(long now, Member node, BiConsumer<String, ProbeResult> onResult) {
        ask(
                now,
                node,
                Request.builder(Verb.PING),
                reply -> onResult.accept(node.id(), reached(reply != null)));
    }

    /** Checks whether one node reaches another. */
    void probe(long now, Member via, Member target, BiConsumer<String, ProbeResult> onResult) {
        Request.Builder probe = Request.builder(Verb.PROBE)
                .argument(target.host())
                .argument(Integer.toString(target.port()));
        ask(
                now,
                via,
                probe,
                reply -> onResult.accept(
                        target.id(),
                        reply != null && reply.isOk()
                                ? reached("1".equals(reply.field("reachable")))
                                : ProbeResult.NONE));
    }

    /** @param onReply receives null if the node does not reply, or rejects the handshake */
    private void ask(
            long now, Member node, Request.Builder request, Consumer<@Nullable Reply> onReply) {
        Request hello =
                CoordinatorHello.with(secret).option(Option.TO, node.id()).build();
        inquire(
                network.connect(node, view.get()),
                now + TIMEOUT_NANOS,
                List.of(hello, request.tag(PROBE_TAG).build()),
                reply -> onReply.accept(
                        reply != null && PROBE_TAG.equals(reply.tag()) ? reply : null));
    }

    private static ProbeResult reached(boolean reachable) {
        return reachable ? ProbeResult.REACHED : ProbeResult.NOT_REACHED;
    }
}
