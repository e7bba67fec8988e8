package io.ringkv.cli.command.cluster;

import io.ringkv.client.KvException;
import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/** Runs a subscription for a command. Once it is established, it continues at another node after a failure. */
public abstract class Feed implements ChangeSubscriber.Listener {
    private final Consumer<String> warn;
    private long startDeadline;
    private boolean isDisconnected;
    private @Nullable KvException failure;

    protected Feed(Consumer<String> warn) {
        this.warn = warn;
    }

    /** Whether a node has accepted the subscription, and another node could continue it. */
    protected abstract boolean isEstablished();

    protected abstract boolean isDone();

    /** @param afterFailure whether an earlier attempt or connection has failed */
    protected abstract void subscribed(String node, boolean afterFailure);

    /** Returns when the feed is done. Throws if it is refused, or not established within the command's timeout. */
    public final void run(ClusterClient cluster, Request request, byte @Nullable [] cursor) {
        // Fail with the usual connection error if no server is reachable.
        var unused = cluster.view();
        startDeadline = System.nanoTime() + cluster.timeout().toNanos();
        cluster.subscribe(request, cursor, this, () -> failure != null || isDone());
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public final void subscribed(String node) {
        subscribed(node, isDisconnected);
        isDisconnected = false;
    }

    @Override
    public final void failed(String why) {
        if (isEstablished() && !isDisconnected) {
            warn.accept(why + "; resuming at another node");
        }
        isDisconnected = true;
        failed(new KvException(ErrorClass.RETRY, "", why + "; see the nodes with: kv status"));
    }

    @Override
    public final void refused(Reply refusal) {
        try {
            Reply unused = ClusterClient.throwIfError(refusal);
        } catch (KvException e) {
            failed(e);
        }
    }

    /** Keeps retrying, unless the error is permanent or the subscription has not started within the timeout. */
    private void failed(KvException why) {
        boolean isFinal =
                why.errorClass() == ErrorClass.AUTH || why.errorClass() == ErrorClass.FATAL;
        boolean isTooLate = !isEstablished() && System.nanoTime() > startDeadline;
        if (isFinal || isTooLate) {
            failure = why;
        }
    }
}
