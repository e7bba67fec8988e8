package io.ringkv.node.core.cluster.peer;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

/**
 * Fetches newer views from other nodes, so that views spread even without a coordinator. The view is requested from a
 * node that reports a newer epoch. {@link DurableView} decides whether to adopt it.
 */
public final class ViewFetch {
    /** All peers report a new epoch at about the same time. Another one is asked only if the first is this slow. */
    private static final long RETRY_NANOS = 500_000_000L;

    private final DurableView views;
    private long fetched;
    private long nextFetchAt = Long.MIN_VALUE;

    public ViewFetch(DurableView views) {
        this.views = views;
    }

    public void fetchIfNewer(long now, Peer peer, long epoch) {
        if (views.needsEpoch(epoch) && now >= nextFetchAt) {
            nextFetchAt = now + RETRY_NANOS;
            Request request = Request.builder(Verb.GET_VIEW)
                    .option(Option.IF_NEWER, views.newestEpoch())
                    .build();
            peer.sendRequest(request, new ViewReplyHandler());
        }
    }

    /** Returns the number of views fetched from other nodes. */
    public long fetched() {
        return fetched;
    }

    private final class ViewReplyHandler implements Peer.ReplyHandler {
        @Override
        public void reply(Reply reply) {
            nextFetchAt = Long.MIN_VALUE;
            // Usually the coordinator has sent the view meanwhile.
            byte[] block = reply.longField("epoch", Long.MAX_VALUE) > views.newestEpoch()
                    ? reply.block()
                    : null;
            View view = block == null ? View.none() : ViewCodec.decode(block);
            if (view.epoch() > views.newestEpoch() && !views.isForeign(view)) {
                fetched++;
                views.offer(view);
            }
        }

        @Override
        public void lost() {
            // The view is requested again from the next node that reports the epoch.
            nextFetchAt = Long.MIN_VALUE;
        }
    }
}
