package io.ringkv.node.core.cluster;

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
    private final DurableView views;
    private long fetched;

    public ViewFetch(DurableView views) {
        this.views = views;
    }

    public void fetchIfNewer(Peer peer, long epoch) {
        if (views.needsEpoch(epoch)) {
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
            byte[] block = reply.block();
            View view = block == null ? View.none() : ViewCodec.decode(block);
            if (view.epoch() > views.newestEpoch() && !views.isForeign(view)) {
                fetched++;
                views.offer(view);
            }
        }

        @Override
        public void lost() {
            // The view is requested again from the next node that reports the epoch.
        }
    }
}
