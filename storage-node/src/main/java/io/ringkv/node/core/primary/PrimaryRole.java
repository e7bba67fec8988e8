package io.ringkv.node.core.primary;

import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.request.StoredRequestIds;
import io.ringkv.node.core.request.Traces;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotReport;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Majority;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * This node's role as primary of one slot in one term. It orders the writes, counts the replicas that have them, and
 * replies to clients. {@code TermRecovery} starts the term, and {@link CatchUp} brings followers in sync.
 */
public final class PrimaryRole {
    /** The progress of the term. It only moves forward, except when a fetch loses its source. */
    public enum Phase {
        /** The primary is collecting promises. */
        PROMISES,
        /** The primary is fetching the recovered state from another replica. */
        FETCHING,
        /** A majority of the replica set is receiving the recovered state. */
        SYNCING,
        /** A majority has the recovered state, so the next term recovery will find it. */
        ACTIVE
    }

    private final RoleTable roles;
    private final Slot slot;
    private final int slotNumber;
    private Assignment assignment;
    private final int selfIndex;
    private final QuorumTracker tracker;
    private final OperationReplies answers;
    private final Rules rules;
    private final Consumer<PrimaryRole> onBusy;
    private final Promises promises = new Promises();
    private final PendingWrites pending = new PendingWrites(Operation.Level.QUORUM);
    /** Immutable, because {@code List.of} holds two followers without an array, which saves each write a cache miss. */
    private List<Follower> followers = List.of();

    private @Nullable StoredRequestIds keptIds;
    private boolean inBusyList;
    private Phase phase = Phase.PROMISES;
    private @Nullable SlotReport recovered;
    private long lastSequence;
    private boolean isOnDisk;
    private boolean serves;
    private boolean switchingTerm;
    private boolean holdsRequests;
    private boolean inheritsWrites;
    private long oldestInheritedWriteAt = Long.MAX_VALUE;
    private int pendingReads;
    private long committed = QuorumTracker.NOTHING;

    /**
     * @param onBusy adds this role to the list of roles with pending writes, where it stays until {@link #expire} finds
     *     none
     */
    public PrimaryRole(
            RoleTable roles,
            Slot slot,
            Assignment assignment,
            Disk self,
            OperationReplies answers,
            Rules rules,
            Consumer<PrimaryRole> onBusy) {
        this.rules = rules;
        this.onBusy = onBusy;
        this.roles = roles;
        this.slot = slot;
        this.slotNumber = slot.number();
        this.assignment = assignment;
        this.selfIndex = assignment.voters().indexOf(self);
        this.tracker = new QuorumTracker(assignment.voters().size());
        this.answers = answers;
    }

    public Slot slot() {
        return slot;
    }

    /** Returns the slot number without dereferencing the slot, which a read does not otherwise need. */
    public int slotNumber() {
        return slotNumber;
    }

    /**
     * Returns the slot's current role on this node. This may be a later role, or null if another node is the primary.
     */
    public @Nullable PrimaryRole current() {
        return roles.of(slotNumber);
    }

    /** Whether the slot's next term has started, here or on another node. */
    public boolean hasEnded() {
        return current() != this;
    }

    public Assignment assignment() {
        return assignment;
    }

    /**
     * Replaces the assignment after a change of the pending replica set. The term and the current replica set are
     * unchanged.
     */
    public void assignment(Assignment changed) {
        InvariantViolation.require(
                changed.term() == term(), "only the pending replica set may change within a term");
        assignment = changed;
    }

    /** Returns the safety rules of this node. */
    public Rules rules() {
        return rules;
    }

    public long term() {
        return assignment.term();
    }

    public Phase phase() {
        return phase;
    }

    public boolean active() {
        return phase == Phase.ACTIVE;
    }

    /** Whether this node has requested the slot's next term. */
    public boolean switchingTerm() {
        return switchingTerm;
    }

    /**
     * Whether new requests are held because another node may become the primary, so that in-flight requests can drain.
     */
    public boolean holdsRequests() {
        return holdsRequests;
    }

    public void startTermSwitch(boolean primaryChanges) {
        switchingTerm = true;
        holdsRequests = primaryChanges;
    }

    /** Continues in this term after the request for the next one was abandoned. */
    public void abortTermSwitch() {
        switchingTerm = false;
        holdsRequests = false;
    }

    public void phase(Phase next) {
        phase = next;
    }

    public List<Follower> followers() {
        return followers;
    }

    public void followers(List<Follower> all) {
        followers = List.copyOf(all);
    }

    public StoredRequestIds keptIds() {
        keptIds = keptIds == null ? new StoredRequestIds() : keptIds;
        return keptIds;
    }

    public boolean hasKeptIds() {
        return keptIds != null;
    }

    public Promises promises() {
        return promises;
    }

    /**
     * Whether this node serves requests, because it has the recovered state. Replies that need a majority wait until a
     * majority has that state and the write.
     */
    public boolean serves() {
        return serves;
    }

    public void serve() {
        serves = true;
    }

    /** Whether a majority of the voters has been sent the whole state of this term. */
    public boolean majorityInSync() {
        int inSync = 1;
        for (Follower follower : followers) {
            boolean counts = follower.isVoter() && follower.state() == Follower.State.IN_SYNC;
            inSync += counts ? 1 : 0;
        }
        return inSync >= majority();
    }

    /** Whether this node has the recovered state, so that other replicas can copy it. */
    boolean hasRecoveredState() {
        return phase == Phase.SYNCING || phase == Phase.ACTIVE;
    }

    /** Returns the report of the replica whose state this term started with. */
    public @Nullable SlotReport recovered() {
        return recovered;
    }

    public void recovered(SlotReport source) {
        recovered = source;
    }

    public int majority() {
        return Majority.of(tracker.voters());
    }

    public long lastSequence() {
        return lastSequence;
    }

    /** Returns the version of the slot's newest record, or of the start of this term. */
    public Version newest() {
        return new Version(term(), lastSequence);
    }

    public long nextSequence() {
        return ++lastSequence;
    }

    /** Returns the highest sequence that a majority has. Only writes up to it may be visible to clients. */
    public long committed() {
        return committed;
    }

    /** A primary outside its replica set would be a bug. */
    public boolean inOwnReplicaSet() {
        return selfIndex >= 0;
    }

    /** Adds a new write with its version. */
    public void add(PendingWrite write) {
        if (!inBusyList) {
            inBusyList = true;
            onBusy.accept(this);
        }
        answers.hold(write.success());
        pending.add(write);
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
    public void inheritWritesFrom(PrimaryRole before) {
        inheritsWrites = true;
        for (PendingWrite write : before.pending.removeAll()) {
            oldestInheritedWriteAt =
                    Math.min(oldestInheritedWriteAt, write.operation().arrivedAt());
            answers.release(write.success());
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
    private long replicatedThrough(Operation.Level level) {
        return switch (level) {
            case ONE -> tracker.matchSequence(selfIndex);
            case QUORUM -> committed;
            case ALL -> tracker.all();
        };
    }

    /** Records that this node has fsynced the state with which this term started. */
    public void onDisk() {
        isOnDisk = true;
    }

    boolean isOnDisk() {
        return isOnDisk;
    }

    /** Records that this node itself has everything up to this sequence. */
    public void storedLocally(long sequence) {
        tracker.raise(selfIndex, sequence);
        advanceCommit();
    }

    /** Returns the sequence of this term that every replica has, learners included; -1 while one is not in sync. */
    public long replicatedToAll() {
        long replicatedThrough = tracker.matchSequence(selfIndex);
        for (Follower follower : followers) {
            boolean inSync = follower.state() == Follower.State.IN_SYNC;
            replicatedThrough = Math.min(
                    replicatedThrough, inSync ? follower.matchSequence() : QuorumTracker.NOTHING);
        }
        return replicatedThrough;
    }

    /**
     * Returns the committed sequence if every replica is in sync or unreachable; otherwise -1, also while a write waits
     * for all replicas. Tombstones up to there need not be kept for an unreachable replica, which gets the whole slot
     * when it returns.
     */
    public long replicatedToAllReachable() {
        boolean allInSync = !pending.anyAt(Operation.Level.ALL);
        for (Follower follower : followers) {
            allInSync &= follower.state() == Follower.State.IN_SYNC || !follower.reachable();
        }
        return allInSync ? committed : QuorumTracker.NOTHING;
    }

    /** Records that a follower has everything up to this sequence. Learners never count (rules T4 and W2). */
    void replicatedThrough(Follower follower, long sequence) {
        if (follower.isVoter() || !rules.isEnabled(Rule.T4)) {
            // Without rule T4, a learner counts instead of the last voter.
            tracker.raise(follower.isVoter() ? follower.index() : tracker.voters() - 1, sequence);
            advanceCommit();
        }
    }

    private void advanceCommit() {
        long majority =
                rules.isEnabled(Rule.W2) ? tracker.majority() : tracker.matchSequence(selfIndex);
        committed = Math.max(committed, majority);
        for (PendingWrites queue = pending; queue != null; queue = queue.nextLevel()) {
            long through = replicatedThrough(queue.level());
            for (PendingWrite next = queue.poll(through);
                    next != null;
                    next = queue.poll(through)) {
                answers.release(next.success());
                succeed(next);
            }
        }
    }

    private void succeed(PendingWrite write) {
        String acks = tracker.acks(write.sequence());
        if (Traces.isTraced(write.operation())) {
            answers.traces().acknowledged(write.operation(), holders(write.sequence()));
        }
        Reply reply = write.success();
        answers.complete(write.operation(), reply.isOk() ? reply.with("acks", acks) : reply);
    }

    private List<String> holders(long sequence) {
        List<String> holders = new ArrayList<>();
        for (int i = 0; i < tracker.voters(); i++) {
            if (tracker.matchSequence(i) >= sequence) {
                holders.add(assignment.voters().get(i).node());
            }
        }
        return holders;
    }

    /**
     * Fails the writes that have timed out. They may still take effect (rule W5). Returns whether no write is pending
     * any more.
     */
    public boolean expire(long now) {
        if (!idle()) {
            pending.removeIf(write -> replyIfTimedOut(write, now));
        }
        inBusyList = !idle();
        return !inBusyList;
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
        answers.release(write.success());
        int need = write.operation().level() == Operation.Level.ALL ? tracker.voters() : majority();
        answers.complete(
                write.operation(),
                Reply.error(rules.isEnabled(Rule.W3) ? code : ErrorCode.UNAVAILABLE, text)
                        .with("v", write.version())
                        .with("acks", tracker.count(write.sequence()))
                        .with("need", need));
    }

    /** Ends the term on this node. Pending writes fail with UNKNOWN (rule E5). */
    public void stepDown() {
        failPending();
        roles.end(this);
    }

    private void failPending() {
        String text =
                "this node is no longer the primary of the key; the write may have taken effect."
                        + " Read the key, or repeat the request with the same --request-id";
        pending.removeAll().forEach(write -> failAsUnknown(write, ErrorCode.TERM_ENDED, text));
    }

    /** Returns false if so many followers have a backlog above the limit that the others are no majority. */
    public boolean followersKeepUp(long backlogBytesMax) {
        int slow = 0;
        int fast = 1;
        for (Follower follower : followers) {
            if (follower.isVoter() && follower.receivesRecords()) {
                boolean isSlow = follower.peer().inFlightBytes() > backlogBytesMax;
                slow += isSlow ? 1 : 0;
                fast += isSlow ? 0 : 1;
            }
        }
        return slow == 0 || fast >= majority();
    }

    /** Records that a read, or a reply that reports no change, waits for its read confirmation. */
    public void readStarted() {
        pendingReads++;
    }

    public void readFinished() {
        pendingReads--;
    }

    /** Loads the first and last fields of this object into the CPU cache. The result is meaningless. */
    public long prefetch() {
        return slotNumber + lastSequence + (serves ? 1 : 0) + followers.size();
    }

    /** Prefetches the other objects that a write needs. */
    public long prefetchForWrite() {
        long read = slot.prefetch() + prefetchForReply();
        for (int i = 0; i < followers.size(); i++) {
            read += followers.get(i).matchSequence() + followers.get(i).state().ordinal();
        }
        return read;
    }

    /** Prefetches the objects that the reply to a write needs. */
    public long prefetchForReply() {
        return committed + tracker.matchSequence(selfIndex) + (pending.isEmpty() ? 0 : 1);
    }

    /** Whether no write waits for its replicas. */
    public boolean idle() {
        return pending.isEmpty();
    }

    /** Whether no request is in flight, so that the term can end without any effect on clients. */
    public boolean isDrained() {
        return idle() && pendingReads == 0;
    }
}
