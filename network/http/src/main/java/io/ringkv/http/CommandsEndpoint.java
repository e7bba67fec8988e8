package io.ringkv.http;

import static java.util.Objects.requireNonNull;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.HttpCaller;
import io.ringkv.runtime.ServerLoop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code POST /v1/commands}: the body is what a user would type into netcat, and the response what it would show. */
public final class CommandsEndpoint implements Endpoint {
    private static final String PATH = "/v1/commands";

    /** A browser lets another site send this type only after a preflight request, which is never granted. */
    private static final String TYPE = "application/x-ringkv";

    private final ServerLoop loop;
    private final Function<Request, CompletableFuture<Reply>> executor;

    /** @param executor executes a {@code RUN_AS} on a node */
    public CommandsEndpoint(ServerLoop loop, Function<Request, CompletableFuture<Reply>> executor) {
        this.executor = executor;
        this.loop = loop;
    }

    @Override
    public boolean serves(String path) {
        return path.equals(PATH);
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        if (!httpRequest.method().equals("POST")) {
            return refused(
                    Problem.refused(405, ErrorCode.BAD_ARGUMENT.name(), "send commands by POST")
                            .with("Allow", "POST"));
        }
        if (!TYPE.equals(httpRequest.headers().get(HttpHeaderNames.CONTENT_TYPE))) {
            return refused(Problem.refused(
                    415, ErrorCode.BAD_ARGUMENT.name(), "commands need Content-Type: " + TYPE));
        }
        Parameters.check(httpRequest);
        HttpCaller caller = BasicLogin.caller(httpRequest);
        return loop.authenticate(caller)
                .thenCompose(login -> login.isError()
                        ? CompletableFuture.completedFuture(login)
                        : executor.apply(Request.builder(Verb.RUN_AS)
                                .option(Option.POS, login.longField("users-version", 0))
                                .argument(requireNonNull(login.field("user")))
                                .argument(caller.address())
                                .value(httpRequest.body())
                                .build()))
                .thenApply(reply -> reply.isError()
                        ? Problem.of(reply)
                        : HttpReply.of(200, TYPE, requireNonNull(reply.block())));
    }

    private static CompletionStage<HttpReply> refused(HttpReply reply) {
        return CompletableFuture.completedStage(reply);
    }
}
