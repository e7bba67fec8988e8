package io.ringkv.node.core.execution.serving;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.buffer.DeferredRows;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.request.forward.FrameSender;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.redis.request.CommandAction;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/**
 * Serves reads at level {@code one} from this node's replica, whichever of its shards has it, or else from one in its
 * region. Such reads need no primary, and may overtake earlier writes.
 */
final class ReplicaReads {
    private static final long REFUSAL_NANOS = 1_000_000_000L;

    private final NodeConfig config;
    private final LocalSlots storage;
    private final WritePath writes;
    private final DurableView views;

    private final Peers peers;
    private final FrameSender frames;
    private final OperationReplies replies;

    /** The reads that a replica has not answered. The router takes them out, and starts them again. */
    final Deque<Operation> restarted = new ArrayDeque<>();

    /** The slots for which a replica has recently refused a read, such as while its replica catches up. */
    private final BitSet refused = new BitSet();

    private long refusalsExpireAt;

    ReplicaReads(
            NodeConfig config,
            LocalSlots storage,
            WritePath writes,
            ClusterLinks cluster,
            OperationReplies replies) {
        this.config = config;
        this.storage = storage;
        this.writes = writes;
        this.views = cluster.views();
        this.peers = cluster.peers();
        this.frames = cluster.frames();
        this.replies = replies;
    }

    /** Returns false if the read has to go to the primary. */
    boolean tryRead(long now, Operation read, Assignment assignment) {
        if (readsUsage(read)) {
            return false;
        }
        if (assignment.voter(config.id()) != null) {
            return isLive(storage.slots().get(read.slot())) && tryReadHere(now, read);
        }
        Peer replica = read.isForwarded() ? null : nearest(assignment);
        if (replica == null || !replica.ready() || isRefused(now, read.slot())) {
            return false;
        }
        frames.send(replica, read.request(), read.headerAt(now, views, null), new Relay(read));
        return true;
    }

    /** Replies at once, because an older value will do. Returns false if the read takes so long that the primary must execute it. */
    private boolean tryReadHere(long now, Operation read) {
        writes.shared.commit();
        Reply reply = writes.evaluations.readReplica(now, read, config.rules());
        if (reply != null) {
            replies.complete(read, reply);
        }
        return reply != null;
    }

    /** Only the primary sees all accesses to a key. */
    private static boolean readsUsage(Operation read) {
        return read.action() instanceof CommandAction command
                && (command.args().name().equals("object|freq")
                        || command.args().name().equals("object|idletime"));
    }

    private boolean isLive(Slot slot) {
        return slot.syncedTerm() > 0
                && !slot.transferring()
                && !slot.suspect()
                && DeferredRows.of(slot, storage.rows()) == null;
    }

    /** Returns null if no replica is nearer than the primary, which gets the read anyway. */
    private @Nullable Peer nearest(Assignment assignment) {
        for (Disk voter : assignment.voters()) {
            if (config.isOfThisNode(voter.node())) {
                return voter.node().equals(assignment.primary()) ? null : peers.get(voter.node());
            }
        }

        Member replica = views.view().nearerReplica(assignment, config.zone());
        return replica == null ? null : peers.get(replica.id());
    }

    private boolean isRefused(long now, int slot) {
        if (refused.isEmpty() || now - refusalsExpireAt > 0) {
            refused.clear();
            refusalsExpireAt = now + REFUSAL_NANOS;
        }
        return refused.get(slot);
    }

    private final class Relay implements Peer.ReplyHandler {
        private final Operation read;

        Relay(Operation read) {
            this.read = read;
        }

        @Override
        public void reply(Reply reply) {
            if (reply.isError(ErrorCode.NOT_PRIMARY)) {
                lost();
            } else {
                replies.complete(read, reply);
            }
        }

        @Override
        public void lost() {
            refused.set(read.slot());
            restarted.add(read);
        }
    }
}
