package io.ringkv.http;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonGenerator;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.runtime.ServerLoop;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The state of the cluster as JSON: {@code /v1/status}, {@code /v1/nodes} and so on. */
public final class ClusterEndpoint implements Endpoint {
    static final int TIMEOUT_SECONDS = 5;

    /** The request behind a path, and the function that converts its reply. */
    private record Source(Request request, Function<Reply, HttpReply> writer) {}

    private static final Map<String, Source> SOURCES = Map.of(
            "/v1/status",
            new Source(Request.of(Verb.STATUS), reply -> ReplyJson.response(reply, "reasons")),
            "/v1/nodes",
            new Source(Request.of(Verb.LIST_NODES), reply -> ReplyJson.response(reply, "nodes")),
            "/v1/slots",
            new Source(Request.of(Verb.GET_VIEW), ClusterEndpoint::slots),
            "/v1/moves",
            new Source(
                    Request.builder(Verb.REBALANCE).argument("STATUS").build(),
                    reply -> ReplyJson.response(reply, "nodes")),
            "/v1/events",
            new Source(Request.of(Verb.EVENTS), reply -> ReplyJson.response(reply, "events")),
            "/v1/slowlog",
            new Source(Request.of(Verb.SLOWLOG), reply -> ReplyJson.response(reply, "requests")));

    /** Computed locally, since a key's slot depends only on the key. */
    private static final String SLOT = "/v1/slot";

    private final ServerLoop loop;

    public ClusterEndpoint(ServerLoop loop) {
        this.loop = loop;
    }

    @Override
    public boolean serves(String path) {
        return SOURCES.containsKey(path) || path.equals(SLOT);
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        if (!httpRequest.method().equals("GET")) {
            return CompletableFuture.completedStage(HttpReply.methodNotAllowed());
        }
        boolean isSlot = httpRequest.path().equals(SLOT);
        Parameters.check(httpRequest, isSlot ? new String[] {"key"} : new String[0]);
        if (isSlot) {
            return CompletableFuture.completedStage(slot(httpRequest.parameter("key")));
        }
        Source source = requireNonNull(SOURCES.get(httpRequest.path()));
        return BasicLogin.executeAsUser(loop, source.request, httpRequest)
                .completeOnTimeout(timeoutReply(), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                // Off the event loop: serializing all slots must not delay requests.
                .thenApplyAsync(
                        reply -> reply.isError() ? Problem.of(reply) : source.writer.apply(reply));
    }

    private static HttpReply slot(@Nullable String key) {
        if (key == null) {
            return Problem.refused(
                    400,
                    ErrorCode.BAD_KEY.name(),
                    "the key is missing; for example: /v1/slot?key=user:alice");
        }
        int slot = Request.builder(Verb.GET)
                .key(key.getBytes(StandardCharsets.UTF_8))
                .build()
                .slot();
        return JsonText.response(json -> json.writeNumberField("slot", slot));
    }

    static Reply timeoutReply() {
        return Reply.error(
                ErrorCode.STARTING,
                "this process did not respond within " + TIMEOUT_SECONDS + " s");
    }

    /** Writes the slots, grouped by primary and replica set. */
    private static HttpReply slots(Reply reply) {
        View view = ViewCodec.decode(requireNonNull(reply.block()));
        return JsonText.response(json -> {
            json.writeNumberField("epoch", view.epoch());
            json.writeNumberField("replicas", view.replicas());
            json.writeArrayFieldStart("lists");
            for (View.AssignedSlots assigned : view.assignedSlots()) {
                Assignment assignment = assigned.assignment();
                json.writeStartObject();
                json.writeStringField("slots", assigned.slots().toString());
                json.writeStringField("primary", assignment.primary());
                writeNodes(json, "nodes", Disk.nodes(assignment.voters()));
                writeNodes(json, "next", Disk.nodes(assignment.next()));
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    private static void writeNodes(JsonGenerator json, String name, Collection<String> nodes)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (String node : nodes) {
            json.writeString(node);
        }
        json.writeEndArray();
    }
}
