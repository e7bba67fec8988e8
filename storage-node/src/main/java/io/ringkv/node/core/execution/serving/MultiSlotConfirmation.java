package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A reply that waits for the read confirmations of several slots. Within one view, one of them covers all slots with the same
 * assignment. If the view changes, the reply is a conflict.
 */
final class MultiSlotConfirmation implements Peer.ReplyHandler {
    private final DurableView views;
    private final ReadConfirmation confirmation;
    private final long epoch;
    private final List<Assignment> assignments = new ArrayList<>(2);
    private final Operation read;
    private Consumer<Reply> onEnd = outcome -> {};
    private Reply outcome = Reply.ok();

    /** The confirmations, and the call of {@link #then}. */
    private int awaited = 1;

    /** @param isConfirmedBySender see {@link Forwarded#confirms} */
    MultiSlotConfirmation(
            DurableView views,
            ReadConfirmation confirmation,
            Operation operation,
            boolean isConfirmedBySender) {
        this.views = views;
        this.confirmation = confirmation;
        this.epoch = views.epoch();
        this.read = operation.sentBy(
                this,
                new Forwarded(
                        operation.epoch(),
                        operation.deadline() - operation.arrivedAt(),
                        operation.queueNanos(),
                        0,
                        null,
                        isConfirmedBySender));
    }

    /** @param sequence what must be committed first */
    void await(PrimaryRole role, long sequence) {
        if (isNew(role.assignment()) || sequence > role.committed()) {
            awaited++;
            confirmation.add(read, role, sequence, Reply.ok());
        }
    }

    @SuppressWarnings("ReferenceEquality") // All slots of an assignment share the object.
    private boolean isNew(Assignment assignment) {
        for (int i = 0; i < assignments.size(); i++) {
            if (assignments.get(i) == assignment) {
                return false;
            }
        }
        return assignments.add(assignment);
    }

    /** Ends the reading. The action gets OK, a conflict or an error. */
    void then(Consumer<Reply> action) {
        onEnd = action;
        reply(Reply.ok());
    }

    @Override
    public void reply(Reply reply) {
        outcome = outcome.isOk() ? reply : outcome;
        if (--awaited == 0) {
            onEnd.accept(epoch == views.epoch() ? outcome : Reply.conflict());
        }
    }

    @Override
    public void lost() {
        reply(Reply.conflict());
    }
}
