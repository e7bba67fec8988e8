package io.ringkv.node.core.execution.read;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Level;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Holds back the replies to reads until they are known to be linearizable (rules Q1 and I4), like ReadIndex in Raft.
 * The state that a reply shows must be committed. A majority of the replica set must have confirmed the term in reply
 * to a message sent after the read started, or must have granted a lease that is still valid ({@link Leases}). One
 * small CONFIRM serves all reads of an event loop turn ({@link ConfirmRounds}), and most forwarded reads need none
 * ({@link ImplicitConfirmation}).
 */
public final class ReadConfirmation {
    private static final class Read {
        final Operation operation;
        final Reply reply;

        PrimaryRole role;
        long sequence;
        private long lastWrite;
        private boolean carriedOver;
        private boolean wasOvertaken;

        Read(Operation operation, PrimaryRole role, long sequence, Reply reply) {
            this.operation = operation;
            this.role = role;
            this.sequence = sequence;
            this.lastWrite = role.lastSequence();
            this.reply = reply;
        }

        /**
         * Whether a later write has changed the slot. The read cannot restart then, because it would take effect after
         * that write.
         */
        boolean overtaken() {
            return wasOvertaken || role.lastSequence() > lastWrite;
        }

        /** Moves the read to this node's next term if that term inherits the state that the reply shows. */
        void followTerm() {
            PrimaryRole next = role.current();
            boolean isValid = !carriedOver || role.inheritsWrites();
            if (isValid && next != null && next != role && next.inheritsWrites()) {
                wasOvertaken = overtaken();
                role.readFinished();
                next.readStarted();
                role = next;
                sequence = 0;
                lastWrite = 0;
                carriedOver = true;
            }
        }

        /** Whether the read's term has ended without a successor that inherits its state. */
        boolean hasTermEnded() {
            return role.hasEnded() || carriedOver && !role.inheritsWrites();
        }
    }

    private record Round(long number, List<Read> reads) {}

    private static final Reply TERM_ENDED =
            Reply.error(ErrorCode.TERM_ENDED, "the term ended before the read was confirmed");

    private final ConfirmRounds rounds;
    private final ImplicitConfirmation implicit;
    private final OperationReplies replies;
    private final ReplyCache replyCache;
    private final NodeTiming timing;
    private final Leases leases;
    private final boolean enforced;
    private final boolean checksOwnTerm;
    private final LongSupplier epoch;
    private final Deque<Operation> restarted = new ArrayDeque<>();
    private final Deque<Round> pendingRounds = new ArrayDeque<>();
    private final ConfirmationCache confirmationCache = new ConfirmationCache();
    private List<Read> currentReads = new ArrayList<>();

    private boolean dirty;

    public ReadConfirmation(
            ClusterLinks cluster,
            OperationReplies replies,
            ReplyCache replyCache,
            NodeConfig config,
            LongSupplier epoch) {
        this.implicit = new ImplicitConfirmation(cluster.handshakes(), epoch);
        this.replies = replies;
        this.replyCache = replyCache;
        this.timing = config.timing();
        this.leases = new Leases(config);
        this.rounds = new ConfirmRounds(cluster.peers(), config, leases, epoch);
        this.enforced = config.rules().isEnabled(Rule.Q1);
        this.checksOwnTerm = config.rules().isEnabled(Rule.Q1_OWN);
        this.epoch = epoch;
    }

    /** Returns the reads whose term has ended before their confirmation. The router takes them out, and starts them again. */
    public Deque<Operation> restarted() {
        return restarted;
    }

    /**
     * @param sequence the sequence in the role's term that must be committed first; 0 if the reply shows the recovered
     *     state
     */
    public void add(Operation operation, PrimaryRole role, long sequence, Reply result) {
        Reply reply = operation.request().route().reportsLastCommit()
                ? result.with(LastCommits.FIELD, role.lastCommit())
                : result;
        Attempt attempt = operation.attempt();
        if (attempt != null) {
            replyCache.addUnlogged(attempt, operation.slot(), reply);
        }
        if (role.isCommitted(sequence) && (!enforced || implicit.isConfirmed(operation, role))) {
            if (operation.isForwarded()) {
                // Only the output to clients has a budget of its own.
                replies.holdForTurn(reply);
            }
            replies.complete(operation, reply);
        } else {
            Read read = new Read(operation, role, sequence, reply);
            currentReads.add(read);
            role.readStarted();
            replies.hold(reply);
        }
    }

    /** Returns why this consistency level cannot be reached now, as far as this node knows; null if it can. */
    public @Nullable String unreachableReason(long now, Level level, PrimaryRole role) {
        // A peer is silent beyond its timeout only after a stall of this node. After a short one
        // the peer is probably
        // fine. After a long one this node has probably been replaced, and a refusal is better than
        // an unknown outcome.
        long silenceNanosMax = timing.peerSilenceNanos() * 3 / 2;
        int up = role.inOwnReplicaSet() ? 1 : 0;
        List<Follower> followers = level == Level.ALL ? role.followers() : role.anyFollowers();
        for (int i = 0; i < followers.size(); i++) {
            Follower follower = followers.get(i);
            Peer peer = follower.peer();
            // Level one waits for no replica, so these peers must have confirmed the term recently
            // (rule E5).
            boolean isAlive = follower.reachable()
                    && (level == Level.ONE
                            ? peer.hasConfirmedSince(now - timing.levelOneConfirmationAgeNanos())
                            : now - peer.lastReceivedAt() <= silenceNanosMax);
            boolean counts = follower.isVoter() && isAlive;
            up += counts && (level != Level.ALL || follower.isComplete()) ? 1 : 0;
        }
        int need = level == Level.ALL ? role.assignment().voters().size() : role.majority();
        return up >= need
                ? null
                : "only " + up + " of the key's replicas can be reached and " + need
                        + " are needed; nothing was written. Bring its nodes back, then try again";
    }

    /**
     * Handles a refused confirmation. Only a peer with a later view proves that a term has ended. Other peers do not
     * have this view yet, or are not ready.
     */
    public void refused(Peer peer, long peerEpoch) {
        if (peerEpoch > epoch.getAsLong()) {
            peer.confirmRefused();
        }
    }

    /** Sends a CONFIRM to all replicas at the end of this turn, because a peer or the view has changed. */
    public void requestConfirmation() {
        rounds.scheduleBroadcast();
    }

    /** Sends a CONFIRM at the end of this turn. Returns its round, which confirms everything read before. */
    public long requestRound(long now) {
        requestConfirmation();
        return rounds.next(now);
    }

    /** Like {@link #requestRound(long)}, but asks only a majority of each role's replica set. */
    public long requestRound(long now, Collection<PrimaryRole> roles) {
        for (PrimaryRole role : roles) {
            rounds.scheduleMajority(now, role);
        }
        return rounds.next(now);
    }

    /** Call this in each turn while a requested round is not confirmed, so that the other replicas are asked too. */
    public void stillPending(long now, long round) {
        rounds.stillPending(now, round);
    }

    /** Whether a majority has confirmed the role's term in this round, or a later one. Leases do not count. */
    public boolean isConfirmed(long round, PrimaryRole role) {
        return !enforced || confirmed(round, role, false);
    }

    /** Records that a peer has confirmed or a write was committed, so that pending reads are checked again. */
    public void changed() {
        dirty = true;
    }

    public Leases leases() {
        return leases;
    }

    /** Replies to all confirmed reads, and sends one CONFIRM for this turn's reads unless leases cover them. */
    public void endTurn(long now) {

        leases.endTurn(now);
        if (!currentReads.isEmpty()) {
            requestForCurrentReads(now);
            pendingRounds.add(new Round(rounds.next(now), currentReads));
            currentReads = new ArrayList<>(currentReads.size());
            dirty = true;
        }
        if (dirty) {
            dirty = false;
            replyToConfirmed();
        }
        for (Round round : pendingRounds) {
            rounds.stillPending(now, round.number);
        }
        rounds.endTurn(now, replies.inFlight() > 0);
    }

    private void requestForCurrentReads(long now) {
        confirmationCache.clear();
        for (int i = 0; i < currentReads.size(); i++) {
            PrimaryRole role = currentReads.get(i).role;
            if (confirmationCache.of(role.assignment()) == null
                    && !isConfirmedNow(NO_ROUND, role)) {
                rounds.scheduleMajority(now, role);
            }
        }
    }

    /**
     * Handles a new view. A read whose term has ended continues in the next term if this node is still the primary and
     * that term starts from this node's rows. Other reads restart at once, so that no later request overtakes them. A
     * read that a write to its slot has already overtaken is refused, because that write may be a later request of the
     * same connection. For the remaining reads a new CONFIRM is sent, because peers that already had this view have
     * refused the last one.
     */
    public void viewAdopted() {
        requestConfirmation();
        for (Round round : pendingRounds) {
            followTerms(round.reads);
        }
        followTerms(currentReads);
    }

    private void followTerms(List<Read> reads) {
        if (checksOwnTerm) {
            reads.forEach(Read::followTerm);
        }
        reads.removeIf(read -> releaseIf(read, restartIfTermEnded(read)));
    }

    private boolean restartIfTermEnded(Read read) {
        boolean termEnded = checksOwnTerm && read.hasTermEnded();
        if (termEnded && read.operation.request().isPerPrimary()) {
            replies.complete(read.operation, Reply.conflict());
        } else if (termEnded && read.operation.request().isOrdered()) {
            // Any later request of its pipeline may have overtaken it, so only its node can retry
            // it.
            replies.complete(
                    read.operation,
                    read.operation.isForwarded() ? TERM_ENDED : ReplyCache.OVERTAKEN);
        } else if (termEnded && read.overtaken() && read.operation.attempt() == null) {
            replies.complete(
                    read.operation, ReplyCache.OVERTAKEN.with("slot", read.operation.slot()));
        } else if (termEnded) {
            // A numbered read returns to its node, and gets its reply from the cache if its
            // client's write has overtaken it.
            restarted.add(read.operation);
        }
        return termEnded;
    }

    public static final String CONFIRM_TAG = "c";

    /** A round that no confirmation reaches, so that only leases count. */
    private static final long NO_ROUND = Long.MAX_VALUE;

    private void replyToConfirmed() {
        for (Iterator<Round> all = pendingRounds.iterator(); all.hasNext(); ) {
            Round round = all.next();
            confirmationCache.clear();
            round.reads.removeIf(read -> releaseIf(read, replyIfConfirmed(round.number, read)));
            if (round.reads.isEmpty()) {
                all.remove();
            }
        }
    }

    private boolean releaseIf(Read read, boolean ended) {
        if (ended) {
            replies.release(read.reply);
            read.role.readFinished();
        }
        return ended;
    }

    private boolean replyIfConfirmed(long round, Read read) {
        PrimaryRole role = read.role;
        if (restartIfTermEnded(read)) {
            return true;
        }
        if (!role.isCommitted(read.sequence) || enforced && !isConfirmedNow(round, role)) {
            return false;
        }
        replies.complete(read.operation, read.reply);
        return true;
    }

    private boolean isConfirmedNow(long round, PrimaryRole role) {
        Boolean cached = confirmationCache.of(role.assignment());
        if (cached != null) {
            return cached;
        }
        boolean isConfirmed = confirmed(round, role, true);
        confirmationCache.add(role.assignment(), isConfirmed);
        return isConfirmed;
    }

    private boolean confirmed(long round, PrimaryRole role, boolean leasesCount) {
        int confirmed = role.inOwnReplicaSet() ? 1 : 0;
        for (Follower follower : role.anyFollowers()) {
            boolean counts = follower.isVoter()
                    && follower.peer().dataId().equals(follower.voter().dataId());
            boolean isValid = counts
                    && (follower.peer().confirmedRound() >= round
                            || leasesCount && leases.useIfValid(follower.peer(), role.term()));
            confirmed += isValid ? 1 : 0;
        }
        return confirmed >= role.majority();
    }

    /** Fails the reads that have timed out or whose term has ended. A read never fails as UNKNOWN (rule Q2). */
    public void expire(long now) {
        for (Round round : pendingRounds) {
            round.reads.removeIf(read -> releaseIf(read, failIfTimedOut(read, now)));
        }
        dirty = true;
    }

    private boolean failIfTimedOut(Read read, long now) {
        if (read.operation.deadline() > now) {
            return false;
        }
        replies.unavailable(
                read.operation,
                "too few of the key's replicas confirmed the read in time;"
                        + " nothing was changed. Bring its nodes back, then try again");
        return true;
    }
}
