package io.ringkv.client;

import io.ringkv.client.core.ClientCallback;
import io.ringkv.client.core.ClientCore;
import io.ringkv.client.core.ClientRequest;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.transport.ActorLoop;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;

/** Runs a {@link ClientCore} on its own event loop thread, and tracks the pending requests. */
final class ClientLoop implements AutoCloseable {
    private final ClientSettings settings;
    private final Outgoing tls;
    private final ActorLoop loop;
    private final ClientCore core;
    private final Set<Completion> pending = ConcurrentHashMap.newKeySet();
    private final Set<Following> subscriptions = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;
    private boolean closed;

    ClientLoop(ClientSettings settings, Outgoing tls) {
        this.settings = settings;
        this.tls = tls;
        Limits limits = Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING);
        loop = ActorLoop.create("ringkv-client", limits, this::failed);
        core = new ClientCore(settings, loop.network(), new SplittableRandom());
        loop.useTls(tls);
        loop.run(core);
    }

    /** Starts a change feed subscription, which uses its own connections. */
    Following follow(Request follow, byte @Nullable [] cursor, ChangeListener listener) {
        Following following =
                Following.start(settings, tls, follow, cursor, listener, subscriptions::remove);
        synchronized (this) {
            if (!closed) {
                subscriptions.add(following);
                return following;
            }
        }
        following.abort(new CannotConnectException("this client is closed"));
        return following;
    }

    CompletableFuture<Reply> submit(ClientRequest request) {
        Completion completion = new Completion();
        try {
            if (!stopped) {
                pending.add(completion);
                loop.execute(actor -> core.submit(loop.now(), request, completion));
            }
        } catch (RejectedExecutionException e) {
            stopped = true;
        }
        if (stopped) {
            completion.unreachable("this client is closed");
        }
        return completion.future;
    }

    private void failed(Throwable cause) {
        failPending("the client has failed: " + cause);
    }

    private void failPending(String why) {
        stopped = true;
        for (Completion completion : pending) {
            completion.future.completeExceptionally(new UnknownOutcomeException(why));
        }
    }

    /** Completes every pending request with the outcome known so far, and closes every subscription. Idempotent. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            loop.execute(actor -> core.close());
            loop.close();
            failPending("the client was closed before this request completed; after a write, "
                    + "read the key before you write again");
        }
        // Done last and outside the lock: a listener may be waiting for a request, or closing the
        // client too.
        subscriptions.forEach(Following::close);
    }

    private final class Completion implements ClientCallback {
        private final CompletableFuture<Reply> future = new CompletableFuture<>();

        @Override
        public void replied(Reply reply) {
            pending.remove(this);
            future.complete(reply);
        }

        @Override
        public void unknown(String text) {
            pending.remove(this);
            future.completeExceptionally(new UnknownOutcomeException(text));
        }

        @Override
        public void unreachable(String text) {
            pending.remove(this);
            future.completeExceptionally(new CannotConnectException(text));
        }
    }
}
