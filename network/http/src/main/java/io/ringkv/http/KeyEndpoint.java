package io.ringkv.http;

import static java.util.Objects.requireNonNull;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.runtime.ServerLoop;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** {@code /v1/keys}: values as raw bytes, versions as ETags, and key listings. */
public final class KeyEndpoint implements Endpoint {
    /** Longer than the node's own request timeout. */
    private static final int TIMEOUT_SECONDS = 20;

    private static final List<String> METHODS = List.of("GET", "HEAD", "PUT", "DELETE");

    private final ServerLoop loop;
    private final int keyBytesMax;

    public KeyEndpoint(ServerLoop loop, int keyBytesMax) {
        this.loop = loop;
        this.keyBytesMax = keyBytesMax;
    }

    @Override
    public boolean serves(String path) {
        return KeyRequests.isKeyPath(path);
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        if (httpRequest.path().equals(KeyRequests.LIST_PATH)
                && !httpRequest.method().equals("GET")) {
            return CompletableFuture.completedStage(Problem.refused(
                            405,
                            ErrorCode.BAD_KEY.name(),
                            "the key is missing: write it after /v1/keys/; nothing was applied")
                    .with("Allow", "GET, HEAD"));
        }
        if (!METHODS.contains(httpRequest.method())) {
            return CompletableFuture.completedStage(Problem.refused(
                            405,
                            ErrorCode.BAD_ARGUMENT.name(),
                            "a key can be read by GET, written by PUT and removed by DELETE")
                    .with("Allow", String.join(", ", METHODS)));
        }
        Request request = KeyRequests.of(httpRequest);
        if (request.verb() != Verb.SCAN && request.key().length > keyBytesMax) {
            return CompletableFuture.completedStage(Problem.refused(
                    400, ErrorCode.BAD_KEY.name(), "a key has at most " + keyBytesMax + " bytes"));
        }
        return execute(request, httpRequest)
                .completeOnTimeout(timeoutReply(), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenApplyAsync(reply -> answer(httpRequest, request, reply));
    }

    /**
     * Executes a request. A write has only one condition, but {@code If-Match} may list several versions: if a conflict
     * reports one of them as current, the write is retried with it.
     */
    private CompletableFuture<Reply> execute(Request request, HttpCall httpRequest) {
        return BasicLogin.executeAsUser(loop, request, httpRequest).thenCompose(reply -> {
            String current = reply.field("v");
            if (reply.status() == Status.CONFLICT
                    && current != null
                    && !current.equals(request.option(Option.IF))
                    && KeyRequests.versions(httpRequest).contains(current)) {
                return execute(request.toBuilder().option(Option.IF, current).build(), httpRequest);
            }
            return CompletableFuture.completedFuture(reply);
        });
    }

    private static Reply timeoutReply() {
        return Reply.error(
                ErrorCode.TIMEOUT, "this node did not answer within " + TIMEOUT_SECONDS + " s");
    }

    private static HttpReply answer(HttpCall httpRequest, Request request, Reply reply) {
        return switch (reply.status()) {
            case ERR -> Problem.of(reply);
            case NOT_FOUND -> Problem.refused(404, "NOT_FOUND", "the key has no value");
            case CONFLICT -> conflict(reply);
            case VALUE -> value(httpRequest, reply);
            default -> request.verb() == Verb.SCAN ? list(reply) : written(request, reply);
        };
    }

    private static HttpReply conflict(Reply reply) {
        return withETag(
                Problem.refused(412, "CONFLICT", "the key does not match the request's condition"),
                reply);
    }

    private static HttpReply value(HttpCall httpRequest, Reply reply) {
        String match = httpRequest.headers().get(HttpHeaderNames.IF_MATCH);
        if (match != null && !KeyRequests.matchesETag(match, reply.field("v"))) {
            return conflict(reply);
        }
        byte[] value = reply.block();
        boolean notModified = KeyRequests.matchesETag(
                httpRequest.headers().get(HttpHeaderNames.IF_NONE_MATCH), reply.field("v"));
        return withETag(
                notModified || value == null
                        ? HttpReply.empty(304)
                        : HttpReply.of(200, "application/octet-stream", value),
                reply);
    }

    private static HttpReply written(Request request, Reply reply) {
        boolean isNew = "absent".equals(request.option(Option.IF));
        return withETag(HttpReply.empty(isNew ? 201 : 204), reply);
    }

    private static HttpReply withETag(HttpReply answer, Reply reply) {
        String version = reply.field("v");
        return version == null ? answer : answer.with("ETag", "\"" + version + "\"");
    }

    /** Writes the keys, and the cursor of the next page. */
    private static HttpReply list(Reply reply) {
        return JsonText.response(json -> {
            json.writeArrayFieldStart("keys");
            for (ListedKey each : ListedKeys.decode(requireNonNull(reply.block()))) {
                JsonText.writeBytes(json, each.key());
            }
            json.writeEndArray();
            String next = reply.field("cursor");
            json.writeStringField("next", next == null ? null : UrlCursor.of(next));
        });
    }
}
