package io.ringkv.http;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.ServerLoop;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/follow}: the cluster's change feed as server-sent events. */
public final class FollowEndpoint implements Endpoint {
    static final String PATH = "/v1/follow";

    private final ServerLoop loop;

    public FollowEndpoint(ServerLoop loop) {
        this.loop = loop;
    }

    @Override
    public boolean serves(String path) {
        return path.equals(PATH);
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        if (!httpRequest.method().equals("GET") && !httpRequest.method().equals("POST")) {
            return CompletableFuture.completedStage(Problem.refused(
                            405,
                            ErrorCode.BAD_ARGUMENT.name(),
                            "use GET to follow new changes, or POST with a cursor as the body to resume")
                    .with("Allow", "GET, POST"));
        }
        ChangeStream stream = new ChangeStream(
                loop, httpRequest.headers().containsValue("Accept", ChangeStream.TYPE, true));
        loop.subscribe(request(httpRequest), BasicLogin.caller(httpRequest), stream);
        return stream.response();
    }

    private static Request request(HttpCall httpRequest) {
        Parameters.check(httpRequest, "prefix", "database", "type");
        Request.Builder follow = Request.builder(Verb.FOLLOW).value(cursor(httpRequest));
        String prefix = httpRequest.parameter("prefix");
        if (prefix != null && !prefix.isEmpty()) {
            follow.argument(prefix);
        }
        Parameters.copy(httpRequest, "database", follow, Option.DB);
        Parameters.copy(httpRequest, "type", follow, Option.TYPE);
        return follow.build();
    }

    /** Returns the cursor: the body of a POST, or the last event id that a reconnecting browser sends. */
    private static byte @Nullable [] cursor(HttpCall httpRequest) {
        String lastEventId = httpRequest.headers().get("Last-Event-ID");
        if (httpRequest.method().equals("POST")) {
            return httpRequest.body();
        }
        return lastEventId == null ? null : lastEventId.getBytes(StandardCharsets.UTF_8);
    }
}
