package io.ringkv.http.console;

import static java.util.Objects.requireNonNull;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.runtime.MemberClient;
import io.ringkv.runtime.ServerLoop;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Passes the commands of a coordinator's console on to a node, unless only a coordinator serves them. */
public final class CommandRelay {
    /** Longer than a node lets the commands run, so that its more exact error arrives first. */
    private static final Duration TIMEOUT = Duration.ofSeconds(18);

    private static final int ATTEMPTS_MAX = 3;
    private static final int FIRST_WORD_BYTES_MAX = 64;

    private final ServerLoop own;
    private final MemberClient client;

    public CommandRelay(ServerLoop own, MemberClient client) {
        this.own = own;
        this.client = client;
    }

    /** Always prefers the same node, because that one has the state of a {@code SCAN}. */
    public CompletableFuture<Reply> runAs(Request request) {
        if (startsWithCoordinatorVerb(requireNonNull(request.value()))) {
            return own.runAs(request);
        }
        return own.submit(Request.of(Verb.GET_VIEW)).thenComposeAsync(reply -> {
            if (reply.isError()) {
                return CompletableFuture.completedFuture(reply);
            }
            View view = ViewCodec.decode(requireNonNull(reply.block())).byNode();
            List<Member> nodes = view.members().stream()
                    .filter(Member::isUp)
                    .limit(ATTEMPTS_MAX)
                    .toList();
            if (nodes.isEmpty()) {
                return CompletableFuture.completedFuture(Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "no node is up; nothing was applied. See kv status"));
            }
            return send(view.clusterId(), nodes, request);
        });
    }

    private static boolean startsWithCoordinatorVerb(byte[] lines) {
        String start = new String(
                lines, 0, Math.min(lines.length, FIRST_WORD_BYTES_MAX), StandardCharsets.US_ASCII);
        Verb verb = Verb.named(start.strip().split("\\s", 2)[0]);
        return verb != null && verb.side() == Verb.Side.COORDINATOR;
    }

    /** Tries the next node only if the first has certainly executed nothing. */
    private CompletableFuture<Reply> send(String cluster, List<Member> nodes, Request request) {
        Member node = nodes.get(0);
        return client.send(
                        new MemberClient.Target(cluster, node.host(), node.port(), TIMEOUT),
                        request)
                .thenCompose(reply -> reply.errorClass() == ErrorClass.RETRY && nodes.size() > 1
                        ? send(cluster, nodes.subList(1, nodes.size()), request)
                        : CompletableFuture.completedFuture(explained(node, reply)));
    }

    private static Reply explained(Member node, Reply reply) {
        if (reply.isError(ErrorCode.CONNECTION_LOST)) {
            return Reply.error(
                    ErrorCode.CONNECTION_LOST,
                    "node " + node.id() + " may have executed the commands, but " + reply.text());
        }
        return reply.isError(ErrorCode.UNAVAILABLE)
                ? Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "cannot reach node " + node.id() + ": " + reply.text()
                                + "; nothing was applied")
                : reply;
    }
}
