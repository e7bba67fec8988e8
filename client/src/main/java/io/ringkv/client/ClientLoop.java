package io.ringkv.client;

import io.ringkv.client.blocking.BlockingCall;
import io.ringkv.client.blocking.BlockingCalls;
import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.client.core.ClientCallback;
import io.ringkv.client.core.ClientCore;
import io.ringkv.client.core.ClientRequest;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.client.core.Route;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.transport.ActorLoop;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a {@link ClientCore} on its own event loop thread, and tracks the pending requests. */
final class ClientLoop implements AutoCloseable {
    private final ClientSettings settings;
    private final Outgoing tls;
    private final ActorLoop loop;
    private final ClientCore core;
    private final BlockingCalls blocking;
    private final Set<Completion> pending = ConcurrentHashMap.newKeySet();
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;
    private boolean closed;

    ClientLoop(ClientSettings settings, Outgoing tls) {
        this.settings = settings;
        this.tls = tls;
        // The heap of the servers limits their replies.
        Limits limits = Limits.DEFAULT.withValueBytesMax(Limits.BLOCK_BYTES_CEILING);
        loop = ActorLoop.create("ringkv-client", limits, this::failed);
        core = new ClientCore(settings, loop.network(), new SplittableRandom());
        blocking = new BlockingCalls(core, settings, loop.network());
        loop.useTls(tls);
        loop.run(blocking);
    }

    @Nullable
    Request login() {
        return settings.login();
    }

    /** Starts a subscription, which uses its own connections. */
    Subscription subscribe(
            Request request, byte @Nullable [] cursor, ChangeSubscriber.Listener listener) {
        Subscription subscription = new Subscription(subscriptions::remove);
        synchronized (this) {
            if (!closed) {
                subscriptions.add(subscription);
                subscription.start(settings, tls, request, cursor, listener);
                return subscription;
            }
        }
        subscription.abort(new CannotConnectException("this client is closed"));
        return subscription;
    }

    CompletableFuture<Subscription> subscribe(Request request, MessageListener listener) {
        MessageAdapter adapter = new MessageAdapter(listener);
        return adapter.whenSubscribed(subscribe(request, null, adapter));
    }

    CompletableFuture<Reply> submit(ClientRequest request) {
        Completion completion = new Completion();
        return start(completion, actor -> core.submit(loop.now(), request, completion));
    }

    /** Runs a blocking command. If the caller completes the future, as by cancelling it, the wait ends. */
    <T> CompletableFuture<T> submitBlocking(
            Request command, Duration timeout, Function<Reply, T> convert) {
        ClientRequest request = ClientRequest.of(command, Route.NODE, timeout.toNanos());
        Completion completion = new Completion();
        CompletableFuture<T> result = new InterruptibleFuture<>();
        CompletableFuture<Reply> reply = start(completion, actor -> {
            BlockingCall call = blocking.submit(loop.now(), request, completion);
            var unused = result.whenComplete((value, failure) -> {
                if (pending.remove(completion)) {
                    loop.execute(same -> blocking.cancel(call));
                }
            });
        });
        var unused = reply.thenApply(convert).whenComplete((value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    private CompletableFuture<Reply> start(Completion completion, Consumer<Actor> submission) {
        try {
            if (!stopped) {
                pending.add(completion);
                loop.execute(submission);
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
            loop.execute(actor -> {
                blocking.close();
                core.close();
            });
            loop.close();
            failPending("the client was closed before this request completed; after a write, "
                    + "read the key before you write again");
        }
        // Done last and outside the lock: a listener may be waiting for a request, or closing the
        // client too.
        subscriptions.forEach(Subscription::close);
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
