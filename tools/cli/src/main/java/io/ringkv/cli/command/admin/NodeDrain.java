package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.NamedNode;
import io.ringkv.cli.command.cluster.PendingMoves;
import io.ringkv.cli.command.cluster.ProgressWaiter;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.output.Sizes;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.List;
import java.util.function.Predicate;

/** Starts or cancels the drain or removal of a node, and polls until the node's data has moved. */
final class NodeDrain {
    private final NamedNode node;
    private long epoch;

    /** The node's state at one poll. */
    record Snapshot(
            String node, String state, long slots, boolean cancelled, PendingMoves pendingMoves)
            implements ProgressWaiter.Progress {
        boolean removed() {
            return state.equals(NamedNode.REMOVED);
        }

        boolean empty() {
            return slots == 0 || removed();
        }

        @Override
        public long remaining() {
            return slots;
        }

        @Override
        public String text() {
            return node + ": " + slots + " slot replicas still on it; about "
                    + Sizes.text(pendingMoves.bytes()) + " to move" + pendingMoves.pausedNote();
        }

        Report report() {
            return new Report("nodes", List.of("node", "state", "slots")).row(node, state, slots);
        }
    }

    NodeDrain(ClusterClient cluster, String id) {
        this.node = NamedNode.of(cluster, id);
    }

    /** Returns the moves that the change would cause, and the resulting placement. Changes nothing. */
    Report planned(Request.Builder change) {
        return MovesReport.ofPlan(new PendingMoves(plan(change)), -1);
    }

    /** Returns the coordinator's plan for the change. */
    Reply plan(Request.Builder change) {
        return node.sendChecked(change.option(io.ringkv.protocol.Option.PLAN).build());
    }

    /** @param request the drain or removal request for the node */
    void begin(Request request) {
        epoch = node.sendChecked(request).longField("epoch", 0);
    }

    Snapshot poll() {
        Reply nodes = node.list();
        String state = node.stateIn(nodes);
        PendingMoves pendingMoves = PendingMoves.fetch(node.coordinator());
        // The responding server may not know of the request yet. After a cancellation, a DOWN node
        // stays DOWN, but is assigned slots again.
        boolean isCurrent = nodes.longField("epoch", 0) >= epoch
                && pendingMoves.reply().longField("epoch", 0) >= epoch;
        boolean cancelled =
                isCurrent && (state.equals("UP") || pendingMoves.targetSlots(node.id()) > 0);
        return new Snapshot(
                node.id(), state, pendingMoves.slotsNeeding(node.id()), cancelled, pendingMoves);
    }

    /**
     * Polls until the node is gone, and returns its state. Fails if another command cancels the operation meanwhile.
     */
    Snapshot await(ProgressWaiter waiter, Predicate<Snapshot> gone) {
        Snapshot snapshot =
                waiter.until(this::poll, current -> gone.test(current) || current.cancelled());
        if (snapshot.cancelled()) {
            throw new CommandException(
                    ExitCode.NOT_FOUND,
                    "another command cancelled the operation: " + node.id()
                            + " stays in the cluster; see: kv nodes");
        }
        return snapshot;
    }
}
