package io.ringkv.client;

import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A change feed subscription. Calls a {@link ChangeListener} on a dedicated thread until the subscription or its client
 * is closed.
 */
public final class Following implements AutoCloseable {
    private final Subscription subscription;

    Following(ClientLoop loop, Request follow, byte @Nullable [] cursor, ChangeListener listener) {
        subscription =
                loop.subscribe(follow, cursor, new ListenerAdapter(listener, follow.database()));
    }

    /**
     * Completes when the subscription ends: normally after {@link #close}, exceptionally if the cluster refuses it
     * permanently or the listener throws.
     */
    public CompletableFuture<Void> ended() {
        return subscription.ended();
    }

    /** Ends the subscription, and waits for a listener call that is in progress on another thread. */
    @Override
    public void close() {
        subscription.close();
    }

    /** Translates push messages into listener calls. */
    private record ListenerAdapter(ChangeListener listener, int database)
            implements ChangeSubscriber.Listener {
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
                throw Replies.failure(refusal);
            }
            listener.interrupted(refusal.text());
        }
    }

    private static Value value(Push push) {
        long until = push.longField("until-ms", ListedKey.NEVER);
        return new Value(
                block(push),
                version(push),
                until == ListedKey.NEVER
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
