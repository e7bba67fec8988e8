package io.ringkv.client;

import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;

import java.util.concurrent.CompletableFuture;

/** Translates the events of a subscription to channels into listener calls. An exception ends the subscription. */
final class MessageAdapter implements ChangeSubscriber.Listener {
    private final MessageListener listener;
    private final CompletableFuture<Void> subscribed = new CompletableFuture<>();
    private final long startDeadline = System.nanoTime() + RingKvClient.DEFAULT_TIMEOUT.toNanos();

    MessageAdapter(MessageListener listener) {
        this.listener = listener;
    }

    /** Completes with the subscription once a node has accepted it. If the future is cancelled, nobody else could close it. */
    CompletableFuture<Subscription> whenSubscribed(Subscription subscription) {
        CompletableFuture<Subscription> result = new InterruptibleFuture<>();
        var unusedEnd = subscription
                .ended()
                .whenComplete((none, failure) -> result.completeExceptionally(
                        failure == null
                                ? new CannotConnectException("this client is closed")
                                : failure));
        var unusedStart = subscribed.thenRun(() -> result.complete(subscription));
        var unusedCancel = result.whenComplete((started, failure) -> {
            if (failure != null) {
                subscription.close();
            }
        });
        return result;
    }

    @Override
    public void pushed(Push push) {
        if (push.event().equals("MESSAGE")) {
            listener.received(new Message(push));
        }
    }

    @Override
    public void subscribed(String node) {
        if (!subscribed.complete(null)) {
            listener.missed();
        }
    }

    @Override
    public void failed(String why) {
        interrupted(new CannotConnectException("cannot subscribe: " + why), why);
    }

    @Override
    public void refused(Reply refusal) {
        KvException error = Replies.failure(refusal);
        if (error.errorClass() == ErrorClass.AUTH || error.errorClass() == ErrorClass.FATAL) {
            throw error;
        }
        interrupted(error, refusal.text());
    }

    private void interrupted(KvException error, String why) {
        if (subscribed.isDone()) {
            listener.interrupted(why);
        } else if (System.nanoTime() - startDeadline > 0) {
            throw error;
        }
    }
}
