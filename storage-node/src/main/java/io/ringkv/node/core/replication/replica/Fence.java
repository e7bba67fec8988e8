package io.ringkv.node.core.replication.replica;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;

/**
 * Checks the term of everything that other nodes send (rule E4), and the read confirmations that a primary requests
 * (rule Q1). No other class does this. The fence knows only the adopted view, which is this node's promise to reject
 * lower terms.
 */
public final class Fence {
    private final DurableView views;
    private final Rules rules;

    public Fence(DurableView views, Rules rules) {
        this.views = views;
        this.rules = rules;
    }

    /** Whether a message comes from the slot's primary, in the slot's term, and on that node's newest connection. */
    boolean isCurrent(InboundPeer from, int slot, long term) {
        Assignment assignment = views.accepting() ? views.view().assignment(slot) : null;
        if (from.superseded() || assignment == null || assignment.term() < term) {
            // The term belongs to a view that this node does not have yet, or the connection is
            // outdated.
            return false;
        }
        boolean isOfPrimary = assignment.primary().equals(from.node())
                && assignment.primaryIncarnation() == from.incarnation();
        return assignment.term() == term && isOfPrimary || !rules.isEnabled(Rule.E4);
    }

    /**
     * Whether the sender's incarnation is still the primary of every slot that it served at that epoch, according to
     * this node's view. If this node cannot tell, it does not confirm.
     */
    boolean confirms(InboundPeer from, long epoch) {
        if (from.superseded() || !views.accepting() || views.epoch() < epoch) {
            return false;
        }
        Member sender = views.view().member(from.node());
        return sender != null
                && sender.incarnation() == from.incarnation()
                && (sender.lostEpoch() <= epoch || !rules.isEnabled(Rule.Q1_LEFT));
    }
}
