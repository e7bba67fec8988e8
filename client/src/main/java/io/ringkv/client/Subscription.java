package io.ringkv.client;

import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.transport.ActorLoop;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;

import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Calls a listener on a dedicated thread until the subscription or its client is closed. */
public final class Subscription implements AutoCloseable {
    private final ActorLoop loop;
    private final Consumer<Subscription> onClose;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    Subscription(Consumer<Subscription> onClose) {
        this.onClose = onClose;
        this.loop = ActorLoop.create(
                "ringkv-subscription",
                Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING),
                this::abort);
    }

    void start(
            ClientSettings settings,
            Outgoing tls,
            Request request,
            byte @Nullable [] cursor,
            ChangeSubscriber.Listener listener) {
        loop.useTls(tls);
        loop.run(new ChangeSubscriber(
                settings, loop.network(), new SplittableRandom(), request, cursor, listener));
    }

    /**
     * Completes when the subscription ends: normally after {@link #close}, exceptionally if the cluster refuses it
     * permanently or the listener throws.
     */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** Ends the subscription, and waits for a listener call that is in progress on another thread. */
    @Override
    public void close() {
        if (loop.isCurrentThread()) {
            new Thread(this::close, "ringkv-subscription-close").start();
            return;
        }
        loop.close();
        ended.complete(null);
        onClose.accept(this);
    }

    /** Ends the subscription with a failure. */
    void abort(Throwable why) {
        ended.completeExceptionally(why);
        close();
    }
}
