package io.ringkv.node.core.replication.move;

import io.ringkv.node.core.cluster.coordinator.CoordinatorLink;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.protocol.Reply;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Moves slots to their next term without an effect on clients, for a handoff or a promotion. If the primary may change,
 * new requests are held while in-flight requests drain, so that none fails with UNKNOWN. Then the next term is
 * requested from the coordinator. If it refuses, the slots continue here in the same term. Slots switch in batches, and
 * no slot is held for long.
 */
public final class PlannedTermSwitch {
    /** Chooses the slots that should get a next term. */
    public interface SwitchPolicy {
        /** Returns roles that can switch now and are not switching already, at most as many as may be held at once. */
        Collection<PrimaryRole> candidates();

        /** Whether a role should still switch after its in-flight requests have drained. */
        boolean isStillEligible(PrimaryRole role);

        /** Whether another node may be the primary of the next term. Only then do requests have to be held. */
        boolean changesPrimary(PrimaryRole role);

        /**
         * Whether the next primary has every write, including those at consistency level {@code one}, which were
         * acknowledged before any replica had them. The condition soon becomes true, because no new writes are
         * accepted.
         */
        boolean successorIsCaughtUp(PrimaryRole role);

        /** Whether the change is not urgent. Idle slots then go first and do not wait for busy ones. */
        boolean canWait();

        /** Whether the idle slots among the last candidates should wait for the busy ones anyway. */
        default boolean switchesTogether() {
            return false;
        }

        /** Requests the next terms. This node must be registered. The reply goes to {@link #onReply}. */
        void requestTerms(List<PrimaryRole> roles);
    }

    /** The pause when no slot can switch. New candidates appear with new views, and when learners catch up. */
    private static final long RECHECK_NANOS = 200_000_000L;

    private static final long REFUSED_PAUSE_NANOS = 1_000_000_000L;

    /** The first pause after a refusal of an urgent change. Each further pause is twice as long. */
    private static final long URGENT_RETRY_NANOS = 100_000_000L;

    private static final int BACKOFF_DOUBLINGS_MAX = 9;
    private static final int TRIES = 3;
    private static final long REFUSED_PAUSE_NANOS_MAX = 30_000_000_000L;

    /**
     * The time that in-flight requests have to finish. It doubles each time some did not finish, for example on a slow
     * disk.
     */
    private static final long DRAIN_TIMEOUT_MIN_NANOS = 20_000_000L;

    private static final long DRAIN_TIMEOUT_MAX_NANOS = 500_000_000L;
    private static final long REPLY_TIMEOUT_NANOS = 2_000_000_000L;

    private final SwitchPolicy policy;
    private final LongSupplier pauseNanos;
    private final CoordinatorLink coordinator;
    private final List<PrimaryRole> batch = new ArrayList<>();
    /** The number of roles at the start of the batch that are known to be drained. */
    private int drainedCount;

    private boolean isHandingOff;
    private boolean requested;
    private boolean granted;
    private boolean refused;
    /** Some slots of the batch have started their next term. The remaining ones were not granted a term. */
    private boolean someSwitched;
    /**
     * Some slots of the last batch did not switch. The next batch then includes busy slots, which would otherwise
     * starve. Not every batch does, because a slot that never becomes idle would delay all others.
     */
    private boolean someNotSwitched;

    private boolean includesBusySlots;

    private long stepStartedAt;
    private long nextAt;
    private int failedTries;
    private long backoffNanos = REFUSED_PAUSE_NANOS;
    private long drainTimeoutNanos = DRAIN_TIMEOUT_MIN_NANOS;

    /** @param pauseNanos the pause between two batches */
    PlannedTermSwitch(SwitchPolicy policy, CoordinatorLink coordinator, LongSupplier pauseNanos) {
        this.policy = policy;
        this.pauseNanos = pauseNanos;
        this.coordinator = coordinator;
    }

    /** Checks for candidates on the next tick, because something has changed. */
    void recheckSoon() {
        nextAt = 0;
        refused = false;
        failedTries = 0;
    }

    /** Whether no slot is switching, and no further switch is possible. */
    public boolean done() {
        return batch.isEmpty()
                && (refused && failedTries >= TRIES
                        || !coordinator.registered()
                        || policy.candidates().isEmpty());
    }

    /** Whether some slots are about to get another primary. */
    public boolean isHandingOff() {
        return isHandingOff && !batch.isEmpty();
    }

    /**
     * Returns the number of consecutive failed attempts. After a failure, another node may be a better next primary.
     */
    int failedTries() {
        return failedTries;
    }

    public void tick(long now) {
        boolean wasSwitching = !batch.isEmpty();
        if (batch.removeIf(role -> role.hasEnded())) {
            someSwitched = true;
            drainedCount = 0;
        }
        boolean isResolved = granted && someSwitched || now - stepStartedAt > REPLY_TIMEOUT_NANOS;
        if (wasSwitching && batch.isEmpty()) {
            nextAt = now + pauseNanos.getAsLong();
            backoffNanos = REFUSED_PAUSE_NANOS;
            failedTries = 0;
        } else if (wasSwitching && requested && isResolved) {
            abortBatch(now);
        } else if (!wasSwitching && now >= nextAt && coordinator.registered()) {
            begin(now);
        }
    }

    private void begin(long now) {
        batch.addAll(policy.candidates());
        boolean idleFirst = policy.canWait()
                && !policy.switchesTogether()
                && (!someNotSwitched || includesBusySlots);
        includesBusySlots = !idleFirst;
        if (idleFirst && batch.stream().anyMatch(this::canSwitchNow)) {
            batch.removeIf(role -> !canSwitchNow(role));
        }
        isHandingOff = false;
        for (PrimaryRole role : batch) {
            boolean primaryChanges = policy.changesPrimary(role);
            isHandingOff |= primaryChanges;
            role.startTermSwitch(primaryChanges);
        }
        drainedCount = 0;
        requested = false;
        granted = false;
        refused = false;
        someSwitched = false;
        stepStartedAt = now;
        nextAt = now + RECHECK_NANOS;
    }

    private boolean canSwitchNow(PrimaryRole role) {
        return !policy.changesPrimary(role) || role.isDrained() && policy.successorIsCaughtUp(role);
    }

    /** Requests the new terms once the slots are drained. Slots that do not drain in time stay in their term. */
    public void endTurn(long now) {
        if (batch.isEmpty() || requested) {
            return;
        }
        while (drainedCount < batch.size() && isDrained(batch.get(drainedCount))) {
            drainedCount++;
        }
        // A transaction in flight may write to a slot that has been found drained.
        boolean isTogether = policy.switchesTogether();
        boolean all = drainedCount == batch.size()
                && (!isTogether || batch.stream().allMatch(this::isDrained));
        if (all
                || now - stepStartedAt
                        > (isTogether ? DRAIN_TIMEOUT_MAX_NANOS : drainTimeoutNanos)) {
            drainTimeoutNanos = all
                    ? DRAIN_TIMEOUT_MIN_NANOS
                    : Math.min(2 * drainTimeoutNanos, DRAIN_TIMEOUT_MAX_NANOS);
            someNotSwitched = batch.removeIf(role -> {
                boolean ready = isDrained(role) && policy.isStillEligible(role);
                if (!ready) {
                    role.abortTermSwitch();
                }
                return !ready;
            });
            requested = true;
            stepStartedAt = now;
            if (batch.isEmpty()) {
                nextAt = now + (policy.canWait() ? REFUSED_PAUSE_NANOS : URGENT_RETRY_NANOS);
            } else {
                policy.requestTerms(batch);
            }
        }
    }

    /** Whether the role need not wait longer. That includes a role that no longer has an eligible successor. */
    private boolean isDrained(PrimaryRole role) {
        return !role.holdsRequests()
                || role.isDrained()
                        && (policy.successorIsCaughtUp(role) || !policy.isStillEligible(role));
    }

    /** Handles the coordinator's reply. Granted terms arrive with a view. */
    void onReply(long now, Reply reply) {
        granted = reply.isOk();
        if (!granted && requested) {
            refused = true;
            abortBatch(now);
        }
    }

    private void abortBatch(long now) {
        someNotSwitched = true;
        failedTries++;
        batch.forEach(PrimaryRole::abortTermSwitch);
        batch.clear();
        backoffNanos = Math.min(2 * backoffNanos, REFUSED_PAUSE_NANOS_MAX);
        nextAt = now
                + (policy.canWait()
                        ? backoffNanos
                        : Math.min(
                                backoffNanos,
                                URGENT_RETRY_NANOS
                                        << Math.min(failedTries, BACKOFF_DOUBLINGS_MAX)));
    }
}
