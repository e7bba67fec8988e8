package io.ringkv.http;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.transport.ActorLoop;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/follow}: the cluster's change feed as server-sent events. */
public final class FollowEndpoint implements Endpoint {
    static final String PATH = "/v1/follow";

    private final ActorLoop loop;

    public FollowEndpoint(ActorLoop loop) {
        this.loop = loop;
    }

    @Override
    public boolean serves(String path) {
        return path.equals(PATH);
    }

    @Override
    public CompletionStage<Answer> answer(Question question) {
        if (!question.method().equals("GET") && !question.method().equals("POST")) {
            return CompletableFuture.completedStage(Problem.refused(
                            405,
                            ErrorCode.BAD_ARGUMENT.name(),
                            "GET follows from now on, and POST from the cursor in its body")
                    .with("Allow", "GET, POST"));
        }
        try {
            ChangeStream stream = new ChangeStream(
                    loop, question.headers().containsValue("Accept", ChangeStream.TYPE, true));
            loop.subscribe(request(question), BasicLogin.visitor(question), stream);
            return stream.answer();
        } catch (IllegalArgumentException wrong) {
            return CompletableFuture.completedStage(Problem.of(wrong));
        }
    }

    private static Request request(Question question) {
        Parameters.check(question, "prefix", "database");
        Request.Builder follow = Request.builder(Verb.FOLLOW).value(cursor(question));
        String prefix = question.parameter("prefix");
        if (prefix != null && !prefix.isEmpty()) {
            follow.argument(prefix);
        }
        Parameters.copy(question, "database", follow, Option.DB);
        return follow.build();
    }

    /** Returns the cursor: the body of a POST, or the last event id that a reconnecting browser sends. */
    private static byte @Nullable [] cursor(Question question) {
        String last = question.headers().get("Last-Event-ID");
        if (question.method().equals("POST")) {
            return question.body();
        }
        return last == null ? null : last.getBytes(StandardCharsets.UTF_8);
    }
}
