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
import io.ringkv.transport.ActorLoop;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** {@code /v1/keys}: values as raw bytes, versions as ETags, and key listings. */
public final class KeyEndpoint implements Endpoint {
    /** Longer than the node's own request timeout. */
    private static final int SECONDS_MAX = 20;

    private static final List<String> METHODS = List.of("GET", "HEAD", "PUT", "DELETE");

    private final ActorLoop loop;
    private final int keyBytesMax;

    public KeyEndpoint(ActorLoop loop, int keyBytesMax) {
        this.loop = loop;
        this.keyBytesMax = keyBytesMax;
    }

    @Override
    public boolean serves(String path) {
        return KeyRequests.isAboutKeys(path);
    }

    @Override
    public CompletionStage<Answer> answer(Question question) {
        if (question.path().equals(KeyRequests.LIST) && !question.method().equals("GET")) {
            return CompletableFuture.completedStage(Problem.refused(
                            405,
                            ErrorCode.BAD_KEY.name(),
                            "the key is missing: write it after /v1/keys/; nothing was applied")
                    .with("Allow", "GET, HEAD"));
        }
        if (!METHODS.contains(question.method())) {
            return CompletableFuture.completedStage(Problem.refused(
                            405,
                            ErrorCode.BAD_ARGUMENT.name(),
                            "a key can be read by GET, written by PUT and removed by DELETE")
                    .with("Allow", String.join(", ", METHODS)));
        }
        Request request;
        try {
            request = KeyRequests.of(question);
        } catch (IllegalArgumentException wrong) {
            return CompletableFuture.completedStage(Problem.of(wrong));
        }
        if (request.verb() != Verb.SCAN
                && (request.key().length == 0 || request.key().length > keyBytesMax)) {
            return CompletableFuture.completedStage(Problem.refused(
                    400, ErrorCode.BAD_KEY.name(), "a key has 1 to " + keyBytesMax + " bytes"));
        }
        return ask(request, question)
                .completeOnTimeout(late(), SECONDS_MAX, TimeUnit.SECONDS)
                .thenApplyAsync(reply -> answer(question, request, reply));
    }

    /**
     * Executes a request. A write has only one condition, but {@code If-Match} may list several versions: if a conflict
     * reports one of them as current, the write is retried with it.
     */
    private CompletableFuture<Reply> ask(Request request, Question question) {
        return BasicLogin.ask(loop, request, question).thenCompose(reply -> {
            String present = reply.field("v");
            if (reply.status() == Status.CONFLICT
                    && present != null
                    && !present.equals(request.option(Option.IF))
                    && KeyRequests.versions(question).contains(present)) {
                return ask(request.toBuilder().option(Option.IF, present).build(), question);
            }
            return CompletableFuture.completedFuture(reply);
        });
    }

    private static Reply late() {
        return Reply.error(
                ErrorCode.TIMEOUT, "this node did not answer within " + SECONDS_MAX + " s");
    }

    private static Answer answer(Question question, Request request, Reply reply) {
        return switch (reply.status()) {
            case ERR -> Problem.of(reply);
            case NOT_FOUND -> Problem.refused(404, "NOT_FOUND", "the key has no value");
            case CONFLICT -> conflict(reply);
            case VALUE -> value(question, reply);
            default -> request.verb() == Verb.SCAN ? list(reply) : written(request, reply);
        };
    }

    private static Answer conflict(Reply reply) {
        return tagged(
                Problem.refused(
                        412, "CONFLICT", "the key is not in the state that the request names"),
                reply);
    }

    private static Answer value(Question question, Reply reply) {
        String match = question.headers().get(HttpHeaderNames.IF_MATCH);
        if (match != null && !KeyRequests.isKnown(match, reply.field("v"))) {
            return conflict(reply);
        }
        byte[] value = reply.block();
        boolean isKnown = KeyRequests.isKnown(
                question.headers().get(HttpHeaderNames.IF_NONE_MATCH), reply.field("v"));
        return tagged(
                isKnown || value == null
                        ? Answer.empty(304)
                        : Answer.of(200, "application/octet-stream", value),
                reply);
    }

    private static Answer written(Request request, Reply reply) {
        boolean isNew = "absent".equals(request.option(Option.IF));
        return tagged(Answer.empty(isNew ? 201 : 204), reply);
    }

    private static Answer tagged(Answer answer, Reply reply) {
        String version = reply.field("v");
        return version == null ? answer : answer.with("ETag", "\"" + version + "\"");
    }

    /** Writes the keys, and the cursor of the next page. */
    private static Answer list(Reply reply) {
        return JsonText.answer(json -> {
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
