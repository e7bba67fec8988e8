package io.ringkv.node.core.execution.serving;

import io.ringkv.hashing.Shards;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;

/** Redirects clients and nodes to the node that serves a key. */
final class Redirects {
    private final NodeConfig config;
    private final DurableView views;
    private final OperationReplies replies;

    Redirects(NodeConfig config, DurableView views, OperationReplies replies) {
        this.config = config;
        this.views = views;
        this.replies = replies;
    }

    /**
     * Refuses a request while this node is stopping. A node that forwarded the request tries the next primary; a client
     * is told to try another node.
     */
    void refuseWhileStopping(Operation operation) {
        Assignment assignment = views.view().assignment(operation.slot());
        boolean isFromOtherNode = operation.isForwarded() && operation.localSender() == null;
        if (assignment != null && (isFromOtherNode || canRedirect(operation, assignment))) {
            redirect(operation, assignment);
        } else if (isFromOtherNode) {
            replies.complete(
                    operation,
                    Reply.error(
                            ErrorCode.NOT_PRIMARY, "this node is stopping; ask the next primary"));
        } else {
            replies.unavailable(
                    operation, "this node is stopping; nothing was applied. Try another node");
        }
    }

    /** Whether the client follows redirects, and the primary is another node with a port for Redis Cluster clients. */
    boolean canRedirect(Operation operation, Assignment assignment) {
        Member primary =
                operation.followsRedirection() ? views.view().member(assignment.primary()) : null;
        return primary != null && primary.clusterPort() != 0 && !config.isOfThisNode(primary.id());
    }

    void redirect(Operation operation, Assignment assignment) {
        Member member = views.view().member(assignment.primary());
        Reply notPrimary = Reply.error(
                        ErrorCode.NOT_PRIMARY, "another node serves this key; ask it")
                .with("node", Shards.nodeOf(assignment.primary()))
                .with("addr", member == null ? "" : member.address())
                .with("epoch", views.epoch());
        replies.complete(
                operation,
                member != null && canRedirect(operation, assignment)
                        ? notPrimary
                                .with("slot", operation.slot())
                                .with("cluster-addr", member.host() + ":" + member.clusterPort())
                        : notPrimary);
    }
}
