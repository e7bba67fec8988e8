package io.ringkv.runtime;

import io.ringkv.model.request.Hello;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.tls.ServerTls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Sends the requests of the console and of scheduled backups to servers. It connects as a server, so the caller must check the user's permissions. */
public final class MemberClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberClient.class);

    /** Each timeout has a connection of its own, because a request that times out closes it. */
    public record Target(
            String cluster, String host, int port, Duration timeout, Duration handshakeTimeout) {
        /** Gives up soon on a server that does not answer, so that the caller can try another. */
        public Target(String cluster, String host, int port, Duration timeout) {
            this(cluster, host, port, timeout, Duration.ofSeconds(3));
        }
    }

    private final String secret;
    private final ServerTls tls;
    private final Limits limits;

    /** Started by the first request, so that a process without a console pays nothing. */
    private @Nullable ServerLoop loop;

    private boolean isClosed;

    public MemberClient(String secret, ServerTls tls) {
        this(secret, tls, Limits.DEFAULT);
    }

    /** @param limits those of the replies */
    public MemberClient(String secret, ServerTls tls, Limits limits) {
        this.limits = limits;
        this.secret = secret;
        this.tls = tls;
    }

    /** Takes the role of a coordinator, because a second connection of a node would replace that for replication. */
    private Request hello(String cluster) {
        return Hello.ofCoordinator(secret).in(cluster).toBuilder().build();
    }

    /** The reply is an error if the server cannot be reached; its class tells whether the request was sent. */
    public CompletableFuture<Reply> send(Target target, Request request) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        loop().execute(actor ->
                ((MemberQueries) actor).send(System.nanoTime(), target, request, reply));
        return reply;
    }

    private synchronized ServerLoop loop() {
        if (loop == null) {
            if (isClosed) {
                throw new IllegalStateException("this process is stopping");
            }
            loop = ServerLoop.create(
                    "members",
                    limits,
                    failure -> LOG.error("the client of other servers has failed", failure));
            loop.useTls(tls.outgoing());
            loop.run(new MemberQueries(loop.network(), this::hello));
        }
        return loop;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (loop != null) {
            loop.close();
        }
    }
}
