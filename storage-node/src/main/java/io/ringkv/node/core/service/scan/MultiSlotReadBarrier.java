package io.ringkv.node.core.service.scan;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Holds back a reply that was read from all of this primary's slots until it is known to be linearizable (rules Q1 and
 * I4): majorities have confirmed the terms, and all earlier writes are committed. If the view changes, the read fails
 * and must be retried.
 */
public final class MultiSlotReadBarrier {
    private static final class HeldReply {
        final Reply reply;
        final Consumer<Reply> onReply;
        final long epoch;
        final long round;
        final long deadline;
        final Deque<LogEnd> writes = new ArrayDeque<>();

        HeldReply(Reply reply, Consumer<Reply> onReply, long epoch, long round, long deadline) {
            this.reply = reply;
            this.onReply = onReply;
            this.epoch = epoch;
            this.round = round;
            this.deadline = deadline;
        }
    }

    static final Reply VIEW_CHANGED =
            Reply.error(ErrorCode.STALE_EPOCH, "slots are changing their primaries; try again");

    private final String self;
    private final DurableView views;
    private final PrimaryRoles roles;
    private final ReadConfirmation reads;
    private final RoleTable table;
    private List<HeldReply> heldReplies = new ArrayList<>();
    /** The epoch in which all roles of this node serve. */
    private long servedEpoch = -1;
    /**
     * In that epoch, one role for each replica set. A majority that confirms this role also confirms all others with
     * the same replica set.
     */
    private final Map<List<Disk>, PrimaryRole> rolePerReplicaSet = new LinkedHashMap<>();

    /** @param self the id of this node */
    public MultiSlotReadBarrier(
            String self,
            DurableView views,
            PrimaryRoles roles,
            RoleTable table,
            ReadConfirmation reads) {
        this.self = self;
        this.views = views;
        this.roles = roles;
        this.table = table;
        this.reads = reads;
    }

    /** Returns an error if this node's slots cannot be read now; null if they can. */
    public @Nullable Reply refusal() {
        if (servedEpoch != views.epoch() && servesAll()) {
            rolePerReplicaSet.clear();
            roles.all()
                    .forEach(role ->
                            rolePerReplicaSet.putIfAbsent(role.assignment().voters(), role));
            servedEpoch = views.epoch();
        }
        return servedEpoch == views.epoch()
                ? null
                : Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "a primary cannot be reached or is still taking over; see the nodes with: kv status");
    }

    /**
     * Whether this process serves every slot that the view assigns to this node. The view may assign some to an earlier
     * incarnation.
     */
    private boolean servesAll() {
        int assigned = 0;
        for (View.AssignedSlots assignedSlots : views.view().assignedSlots()) {
            assigned += assignedSlots.assignment().primary().equals(self)
                    ? assignedSlots.slots().size()
                    : 0;
        }
        return assigned == roles.all().size() && roles.all().stream().allMatch(PrimaryRole::serves);
    }

    /** Passes the reply to the callback once it is confirmed. */
    public void add(long now, long deadline, Reply reply, Consumer<Reply> onReply) {
        HeldReply held = new HeldReply(
                reply,
                onReply,
                views.epoch(),
                reads.requestRound(now, rolePerReplicaSet.values()),
                deadline);
        for (PrimaryRole role : table.uncommitted()) {
            held.writes.add(LogEnd.of(role));
        }
        heldReplies.add(held);
    }

    public void endTurn(long now) {
        if (heldReplies.isEmpty()) {
            return;
        }
        List<HeldReply> waiting = heldReplies;
        heldReplies = new ArrayList<>();
        for (HeldReply held : waiting) {
            Reply reply = replyNow(now, held);
            if (reply == null) {
                heldReplies.add(held);
            } else {
                held.onReply.accept(reply);
            }
        }
    }

    private @Nullable Reply replyNow(long now, HeldReply held) {
        if (held.epoch != views.epoch()) {
            return VIEW_CHANGED;
        }
        while (!held.writes.isEmpty() && held.writes.element().isCommitted()) {
            held.writes.remove();
        }
        if (isConfirmed(now, held.round) && held.writes.isEmpty()) {
            return held.reply;
        }
        return now < held.deadline
                ? null
                : Reply.error(
                        ErrorCode.UNAVAILABLE,
                        "too few replicas confirmed the keys in time; see the nodes with: kv status");
    }

    private boolean isConfirmed(long now, long round) {
        for (PrimaryRole role : rolePerReplicaSet.values()) {
            if (!reads.isConfirmed(round, role)) {
                reads.stillPending(now, round);
                return false;
            }
        }
        return true;
    }
}
