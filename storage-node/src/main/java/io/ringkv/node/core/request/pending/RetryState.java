package io.ringkv.node.core.request.pending;

import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Deduplication;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * What a node knows about the earlier attempts at a client's request. A retry is recognized by its number, in the reply
 * cache, or else by a request id, which is stored with the slot's rows.
 */
public final class RetryState {

    private final long number;
    private final OwnRequestIds.@Nullable Id id;

    /** The request before this one in its pipeline, until that is released. */
    private @Nullable RetryState predecessor;

    private long lookupTerm;
    private boolean isUncertain;
    private boolean isFinished;
    private boolean runsAlone;

    RetryState(long number, OwnRequestIds.@Nullable Id id, @Nullable RetryState predecessor) {
        this.number = number;
        this.id = id;
        this.predecessor = predecessor;
    }

    /** Returns the state of a request to which this node adds nothing: a read, or a write with its client's request id. */
    public static RetryState withoutId() {
        return new RetryState(0, null, null);
    }

    /** Returns the request's number in the reply cache; 0 if it has none. */
    public long number() {
        return number;
    }

    /** Whether a primary recognizes the retry of a request that has been applied. */
    public boolean isDeduplicated() {
        return number != 0 || id != null;
    }

    /** Returns the id of a request that this node has given one. */
    public Deduplication deduplication() {
        return Objects.requireNonNull(id).deduplication();
    }

    /** Records that an attempt may have taken effect. */
    public void markUncertain() {
        isUncertain = true;
        if (id != null) {
            id.retireSession();
        }
    }

    /** Records that no earlier attempt has taken effect, or ever will. */
    public void markNotApplied() {
        isUncertain = false;
    }

    public boolean isUncertain() {
        return isUncertain;
    }

    /** Records that the reply to the attempt in this term must stand, if the slot still has it. */
    public void lookUpSince(long term) {
        lookupTerm = lookupTerm == 0 ? term : lookupTerm;
    }

    /** See {@link Attempt#lookupTerm}. */
    public long lookupTerm() {
        return lookupTerm;
    }

    /** Makes the later requests of the slot wait for the reply to this one. */
    public void runAlone() {
        runsAlone = true;
    }

    public boolean runsAlone() {
        return runsAlone;
    }

    /** Ends the request without a further attempt. Its id is not acknowledged if a copy may still be on its way. */
    public void finish() {
        isFinished = true;
        if (id != null && !isUncertain) {
            id.acknowledge();
        }
    }

    /** Ends the request, and returns the client's reply. The refusal of a retry says nothing about an earlier attempt. */
    public Reply finishWith(Reply last) {
        ErrorClass error = last.errorClass();
        if (error == ErrorClass.UNKNOWN) {
            markUncertain();
        }
        finish();
        return isUncertain
                        && error != null
                        && error != ErrorClass.FATAL
                        && error != ErrorClass.UNKNOWN
                ? OperationReplies.CONNECTION_BROKE
                : last;
    }

    public boolean isFinished() {
        return isFinished;
    }

    /**
     * Whether the cached reply can go. It must outlast the earlier requests of its pipeline, because it shows their retries that they
     * have been overtaken. Call this in the order of the numbers.
     */
    boolean tryRelease() {
        if (predecessor != null && predecessor.isFinished && predecessor.predecessor == null) {
            predecessor = null;
        }
        return isFinished && predecessor == null;
    }
}
