package io.ringkv.node.core.cluster.coordinator;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.legacy.OldFormats;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import org.jspecify.annotations.Nullable;

/**
 * The views received on one connection to a coordinator: first a full view, then a delta from each view to the next. A
 * delta is never applied to a view from another source, because that view may have another history.
 */
final class ViewFeed {
    private final String self;
    private final DurableView views;
    private View newest = View.none();

    ViewFeed(String self, DurableView views) {
        this.self = self;
        this.views = views;
    }

    /** Resets the state for a new connection. */
    void reset() {
        newest = View.none();
    }

    /**
     * Applies a full view. A reply without a block means that there is no newer view. Returns the reason if this
     * coordinator must be rejected; otherwise null.
     */
    @Nullable
    String applyFull(byte @Nullable [] block) {
        return block == null || block.length == 0 ? null : apply(ViewCodec.decode(block));
    }

    boolean isTooOld() {
        return OldFormats.isTooOld(newest);
    }

    /** Whether the push is a delta against the last view of this connection. */
    boolean isNextDelta(Push push) {
        return push.block() != null && push.longField("base", -1) == newest.epoch();
    }

    /**
     * Applies a delta, for which {@link #isNextDelta} must be true. Returns the reason if this coordinator must be
     * rejected; otherwise null.
     */
    @Nullable
    String applyDelta(Push push) {
        byte[] block = push.block();
        return block == null ? null : apply(ViewCodec.decodeChange(newest, block));
    }

    /** Returns the reason if this coordinator must be rejected; otherwise null. */
    private @Nullable String apply(View view) {
        newest = view;
        if (views.isForeign(view)) {
            return "the data directory of " + self + " belongs to cluster " + views.clusterId()
                    + ", and the coordinator serves " + view.clusterId()
                    + "; start the node with a coordinator of its cluster. If that coordinator has lost its data"
                    + " directory, start it in an empty one with --rebuild";
        }
        boolean outdated = views.isOutdated(view);
        views.offer(view);
        return outdated
                ? "the coordinator's view, of epoch " + view.epoch()
                        + ", lacks views that this node has seen: its disk is an older copy. If"
                        + " this machine is a copy of a running one, start it in empty directories;"
                        + " otherwise restore the coordinator's newest data directory, and only if that is"
                        + " lost start it in an empty one with --rebuild"
                : null;
    }
}
