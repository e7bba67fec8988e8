package io.ringkv.client;

import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.transport.ActorLoop;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A change feed subscription. Calls a {@link ChangeListener} on a dedicated thread until the subscription or its client
 * is closed.
 */
public final class Following implements AutoCloseable {
    private final ActorLoop loop;
    private final ChangeListener listener;
    private final int database;
    private final Consumer<Following> onClose;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private Following(ChangeListener listener, int database, Consumer<Following> onClose) {
        this.loop = ActorLoop.create(
                "ringkv-follow",
                Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING),
                ended::completeExceptionally);
        this.listener = listener;
        this.database = database;
        this.onClose = onClose;
    }

    static Following start(
            ClientSettings settings,
            Outgoing tls,
            Request follow,
            byte @Nullable [] cursor,
            ChangeListener listener,
            Consumer<Following> onClose) {
        Following following = new Following(listener, follow.database(), onClose);
        ActorLoop loop = following.loop;
        loop.useTls(tls);
        loop.run(new ChangeSubscriber(
                settings,
                loop.network(),
                new SplittableRandom(),
                follow,
                cursor,
                following.new ListenerAdapter()));
        return following;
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
            new Thread(this::close, "ringkv-follow-close").start();
            return;
        }
        loop.close();
        ended.complete(null);
        onClose.accept(this);
    }

    /** Ends the subscription with a failure. */
    void abort(KvException why) {
        ended.completeExceptionally(why);
        close();
    }

    /** Translates push messages into listener calls. */
    private final class ListenerAdapter implements ChangeSubscriber.Listener {
        @Override
        public void pushed(Push push) {
            ValueType collection = ChangeSubscriber.collectionType(push);
            if (collection != null) {
                listener.collectionChanged(ChangeSubscriber.key(push), collection, version(push));
                return;
            }
            switch (push.event()) {
                case "CHANGED" -> listener.changed(ChangeSubscriber.key(push), value(push));
                case "DELETED" -> listener.deleted(ChangeSubscriber.key(push), version(push));
                case "GAP" ->
                    listener.missed(
                            new Gap(SlotSet.parse(String.valueOf(push.field("slots"))), database));
                case "CURSOR" -> listener.reached(block(push).clone());
                default -> {
                    // A later version may have more events.
                }
            }
        }

        @Override
        public void subscribed(String node) {
            // Nothing to report until the first cursor arrives.
        }

        @Override
        public void failed(String why) {
            listener.interrupted(why);
        }

        @Override
        public void refused(Reply refusal) {
            ErrorClass errorClass = refusal.errorClass();
            if (errorClass == ErrorClass.AUTH || errorClass == ErrorClass.FATAL) {
                throw new KvException(
                        errorClass, String.valueOf(refusal.errorCode()), refusal.text());
            }
            listener.interrupted(refusal.text());
        }
    }

    private static Value value(Push push) {
        long until = push.longField("until-ms", Row.NEVER);
        return new Value(
                block(push),
                version(push),
                until == Row.NEVER
                        ? Optional.empty()
                        : Optional.of(Duration.ofMillis(
                                Math.max(0, until - System.currentTimeMillis()))));
    }

    private static byte[] block(Push push) {
        return Objects.requireNonNull(push.block(), push.event());
    }

    private static Version version(Push push) {
        return Objects.requireNonNull(Version.parse(String.valueOf(push.field("v"))), push.event());
    }
}
