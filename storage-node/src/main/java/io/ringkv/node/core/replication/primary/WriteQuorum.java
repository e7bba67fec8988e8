package io.ringkv.node.core.replication.primary;

import io.ringkv.model.cluster.Majority;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.Traces;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.request.Level;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Commits the writes of one slot in one term: orders them, counts the replicas that have them, and replies to clients.
 *
 * <p>This is the superclass of {@link PrimaryRole} rather than a field of it. A node has thousands of roles, so a
 * separate object would cost each write a cache miss.
 */
public abstract sealed class WriteQuorum permits PrimaryRole {
    private final int selfIndex;
    private final int majority;
    private QuorumTracker tracker;
    private int row;
    private final OperationReplies replies;
    private final Rules rules;

    /** Null outside the busy list. Most writes of a run have their reply in another slot, and so save a cache miss. */
    private @Nullable PendingWrites pending;

    private long lastSequence;
    /** What {@link #committed()} has last found. */
    private long committed = QuorumTracker.NOTHING;

    private boolean inheritsWrites;
    private long oldestInheritedWriteAt = Long.MAX_VALUE;

    WriteQuorum(int voters, int selfIndex, OperationReplies replies, Rules rules) {
        this.selfIndex = selfIndex;
        this.majority = Majority.of(voters);
        this.tracker = new QuorumTracker(1, voters);
        this.replies = replies;
        this.rules = rules;
    }

    public abstract Assignment assignment();

    /** Adds this role to the list of roles with pending writes, which are checked for timeouts. */
    abstract void addToBusyList();

    /** Call this before anything is acknowledged. */
    void shareTracker(QuorumTracker shared, int ownRow) {
        tracker = shared;
        row = ownRow;
    }

    int selfIndex() {
        return selfIndex;
    }

    /** Returns the sequence up to which a voter has acknowledged everything. */
    long matchSequence(int voter) {
        return tracker.matchSequence(row, voter);
    }

    /**
     * Returns the committed sequence, or that before the first write which still waits for all replicas. A replica must get
     * the row of such a write, even if that is a tombstone (rule D1).
     */
    public long committedBeforeWritesAtLevelAll() {
        return pending == null
                ? committed()
                : Math.min(committed(), pending.firstSequenceAt(Level.ALL) - 1);
    }

    /** Returns the safety rules of this node. */
    public Rules rules() {
        return rules;
    }

    public int majority() {
        return majority;
    }

    /** Returns the {@code acks} field of a write that has just been committed. */
    public String acksOfMajority() {
        return tracker.acks(majority);
    }

    public long lastSequence() {
        return lastSequence;
    }

    public long nextSequence() {
        return ++lastSequence;
    }

    /** Returns the highest sequence that a majority has. Only writes up to it may be visible to clients. */
    public long committed() {
        if (committed < lastSequence) {
            committed = rules.isEnabled(Rule.W2) ? tracker.majority(row) : matchSequence(selfIndex);
        }
        return committed;
    }

    /** Like a comparison with {@link #committed}, which may cost a cache miss. */
    public boolean isCommitted(long sequence) {
        return sequence <= committed || sequence <= committed();
    }

    /** A primary outside its replica set would be a bug. */
    public boolean inOwnReplicaSet() {
        return selfIndex >= 0;
    }

    /** Adds a new write with its version. */
    public void add(PendingWrite write) {
        if (pending == null) {
            pending = new PendingWrites(Level.QUORUM);
            addToBusyList();
        }
        pending.add(write);
        tracker.setAwaited(row, true);
        replies.hold(write.success());
    }

    /** Adds a retried write. If enough replicas already have it, the reply is sent at once. */
    public void addRetried(PendingWrite write) {
        if (write.sequence() <= replicatedThrough(write.operation().level())) {
            succeed(write);
        } else {
            add(write);
        }
    }

    /**
     * Inherits the pending writes of this node's previous term. This node's rows contain all of them. If the new term
     * starts with these rows, each write succeeds once a majority has them, and clients do not notice the new term.
     */
    public void inheritWritesFrom(WriteQuorum before) {
        inheritsWrites = true;
        for (PendingWrite write : before.removeAll()) {
            oldestInheritedWriteAt =
                    Math.min(oldestInheritedWriteAt, write.operation().arrivedAt());
            replies.release(write.success());
            add(write.inNextTerm());
        }
    }

    /** Whether this term has inherited the pending writes of the previous one. */
    public boolean inheritsWrites() {
        return inheritsWrites;
    }

    /** Returns the arrival time of the oldest inherited write; {@link Long#MAX_VALUE} for none. */
    public long oldestInheritedWriteAt() {
        return oldestInheritedWriteAt;
    }

    /** Fails the inherited writes, because this term starts with another replica's rows, which may lack them. */
    public void failInheritedWrites() {
        if (inheritsWrites) {
            inheritsWrites = false;
            failPending();
        }
    }

    /** Returns the sequence up to which writes at this consistency level can be acknowledged. */
    private long replicatedThrough(Level level) {
        return switch (level) {
            case ONE -> tracker.matchSequence(row, selfIndex);
            case QUORUM -> committed();
            case ALL -> tracker.all(row);
        };
    }

    /** Records that this node itself has everything up to this sequence. */
    public void storedLocally(long sequence) {
        tracker.raise(row, selfIndex, sequence);
        replyToCommitted();
    }

    /** Records that a follower has everything up to this sequence. Learners never count (rules T4 and W2). */
    void replicatedThrough(Follower follower, long sequence) {
        if (follower.isVoter() || !rules.isEnabled(Rule.T4)) {
            // Without rule T4, a learner counts instead of the last voter.
            tracker.raise(
                    row, follower.isVoter() ? follower.index() : tracker.voters() - 1, sequence);
            replyToCommitted();
        }
    }

    void replyToCommitted() {
        for (PendingWrites queue = pending; queue != null; queue = queue.nextLevel()) {
            long through = replicatedThrough(queue.level());
            for (PendingWrite next = queue.poll(through);
                    next != null;
                    next = queue.poll(through)) {
                replies.release(next.success());
                succeed(next);
            }
        }
        tracker.setAwaited(row, !idle());
    }

    private void succeed(PendingWrite write) {
        String acks = tracker.acks(tracker.count(row, write.sequence()));
        if (Traces.isTraced(write.operation())) {
            replies.traces().acknowledged(write.operation(), holders(write.sequence()));
        }
        Reply reply = write.success();
        replies.complete(write.operation(), reply.isOk() ? reply.with("acks", acks) : reply);
    }

    private List<String> holders(long sequence) {
        List<String> holders = new ArrayList<>();
        for (int i = 0; i < tracker.voters(); i++) {
            if (tracker.matchSequence(row, i) >= sequence) {
                holders.add(assignment().voters().get(i).node());
            }
        }
        return holders;
    }

    /**
     * Fails the writes that have timed out. They may still take effect (rule W5). Returns whether no write is pending
     * any more.
     */
    public boolean expire(long now) {
        if (pending != null && !pending.isEmpty()) {
            pending.removeIf(write -> replyIfTimedOut(write, now));
        }
        pending = idle() ? null : pending;
        return pending == null;
    }

    private boolean replyIfTimedOut(PendingWrite write, long now) {
        if (write.operation().deadline() > now) {
            return false;
        }
        failAsUnknown(
                write,
                ErrorCode.TIMEOUT,
                "not acknowledged in time by enough replicas; it may still take effect."
                        + " Read the key, or repeat the request with the same --request-id");
        return true;
    }

    private void failAsUnknown(PendingWrite write, ErrorCode code, String text) {
        replies.release(write.success());
        int need = write.operation().level() == Level.ALL ? tracker.voters() : majority();
        replies.complete(
                write.operation(),
                Reply.error(rules.isEnabled(Rule.W3) ? code : ErrorCode.UNAVAILABLE, text)
                        .with("v", write.version())
                        .with("acks", tracker.count(row, write.sequence()))
                        .with("need", need));
    }

    private List<PendingWrite> removeAll() {
        return pending == null ? List.of() : pending.removeAll();
    }

    void failPending() {
        String text =
                "this node is no longer the primary of the key; the write may have taken effect."
                        + " Read the key, or repeat the request with the same --request-id";
        removeAll().forEach(write -> failAsUnknown(write, ErrorCode.TERM_ENDED, text));
    }

    /** Prefetches the objects that the reply to a write needs. */
    public long prefetchForReply() {
        return committed + tracker.matchSequence(row, selfIndex) + (idle() ? 0 : 1);
    }

    /** Whether no write waits for its replicas. */
    public boolean idle() {
        return pending == null || pending.isEmpty();
    }
}
