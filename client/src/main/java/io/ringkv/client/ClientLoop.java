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
    private final Outgoing protection;
    private final ActorLoop loop;
    private final ClientCore core;
    private final Set<Completion> open = ConcurrentHashMap.newKeySet();
    private final Set<Following> subscriptions = ConcurrentHashMap.newKeySet();
    private volatile boolean ended;
    private boolean closed;

    ClientLoop(ClientSettings settings, Outgoing protection) {
        this.settings = settings;
        this.protection = protection;
        Limits limits = Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING);
        loop = ActorLoop.create("ringkv-client", limits, this::failed);
        core = new ClientCore(settings, loop.network(), new SplittableRandom());
        loop.protectBy(protection);
        loop.run(core);
    }

    /** Starts a change feed subscription, which uses its own connections. */
    Following follow(Request follow, byte @Nullable [] cursor, ChangeListener listener) {
        Following following = Following.begin(
                settings, protection, follow, cursor, listener, subscriptions::remove);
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
            if (!ended) {
                open.add(completion);
                loop.execute(actor -> core.submit(loop.now(), request, completion));
            }
        } catch (RejectedExecutionException e) {
            ended = true;
        }
        if (ended) {
            completion.unreachable("this client is closed");
        }
        return completion.future;
    }

    private void failed(Throwable cause) {
        endOpen("the client has failed: " + cause);
    }

    private void endOpen(String why) {
        ended = true;
        for (Completion completion : open) {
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
            endOpen("the client was closed before this request had its outcome; after a write, "
                    + "read the key before you write again");
        }
        // Done last and outside the lock: a listener may be waiting for a request, or closing the
        // client too.
        subscriptions.forEach(Following::close);
    }

    private final class Completion implements ClientCallback {
        private final CompletableFuture<Reply> future = new CompletableFuture<>();

        @Override
        public void answered(Reply reply) {
            open.remove(this);
            future.complete(reply);
        }

        @Override
        public void unknown(String text) {
            open.remove(this);
            future.completeExceptionally(new UnknownOutcomeException(text));
        }

        @Override
        public void unreachable(String text) {
            open.remove(this);
            future.completeExceptionally(new CannotConnectException(text));
        }
    }
}
