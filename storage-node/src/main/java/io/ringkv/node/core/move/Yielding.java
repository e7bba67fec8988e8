package io.ringkv.node.core.move;

import io.ringkv.node.core.coordinator.CoordinatorLink;
import io.ringkv.node.core.primary.PrimaryRole;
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
public final class Yielding {
    /** Chooses the slots that should get a next term. */
    public interface Reason {
        /** Returns roles that can switch now and are not switching already, at most as many as may be held at once. */
        Collection<PrimaryRole> candidates();

        /** Whether a role should still switch after its in-flight requests have drained. */
        boolean stillStands(PrimaryRole role);

        /** Whether another node may be the primary of the next term. Only then do requests have to be held. */
        boolean goesToAnother(PrimaryRole role);

        /**
         * Whether the next primary has every write, including those at consistency level {@code one}, which were
         * acknowledged before any replica had them. The condition soon becomes true, because no new writes are
         * accepted.
         */
        boolean isPassedOn(PrimaryRole role);

        /** Whether the change is not urgent. Idle slots then go first and do not wait for busy ones. */
        boolean hasTime();

        /** Requests the next terms. This node must be registered. The reply goes to {@link #answered}. */
        void ask(List<PrimaryRole> roles);
    }

    /** The pause when no slot can switch. New candidates appear with new views, and when learners catch up. */
    private static final long LOOK_AGAIN_NANOS = 200_000_000L;

    private static final long REFUSED_PAUSE_NANOS = 1_000_000_000L;

    /** The first pause after a refusal of an urgent change. Each further pause is twice as long. */
    private static final long SOON_NANOS = 100_000_000L;

    private static final int DOUBLED_MAX = 9;
    private static final int TRIES = 3;
    private static final long REFUSED_PAUSE_NANOS_MAX = 30_000_000_000L;

    /**
     * The time that in-flight requests have to finish. It doubles each time some did not finish, for example on a slow
     * disk.
     */
    private static final long FINISH_NANOS_MIN = 20_000_000L;

    private static final long FINISH_NANOS_MAX = 500_000_000L;
    private static final long ANSWER_NANOS_MAX = 2_000_000_000L;

    private final Reason reason;
    private final LongSupplier pauseNanos;
    private final CoordinatorLink coordinator;
    private final List<PrimaryRole> yielded = new ArrayList<>();
    /** The number of roles at the start of the batch that are known to be drained. */
    private int atRest;

    private boolean givesAway;
    private boolean asked;
    private boolean granted;
    private boolean refused;
    /** Some slots of the batch have started their next term. The remaining ones were not granted a term. */
    private boolean someWent;
    /**
     * Some slots of the last batch did not switch. The next batch then includes busy slots, which would otherwise
     * starve. Not every batch does, because a slot that never becomes idle would delay all others.
     */
    private boolean someStayed;

    private boolean busyToo;

    private long since;
    private long nextAt;
    private int failedTries;
    private long pause = REFUSED_PAUSE_NANOS;
    private long finish = FINISH_NANOS_MIN;

    /** @param pauseNanos the pause between two batches */
    Yielding(Reason reason, CoordinatorLink coordinator, LongSupplier pauseNanos) {
        this.reason = reason;
        this.pauseNanos = pauseNanos;
        this.coordinator = coordinator;
    }

    /** Checks for candidates on the next tick, because something has changed. */
    void lookSoon() {
        nextAt = 0;
        refused = false;
        failedTries = 0;
    }

    /** Whether no slot is switching, and no further switch is possible. */
    public boolean done() {
        return yielded.isEmpty()
                && (refused && failedTries >= TRIES
                        || !coordinator.registered()
                        || reason.candidates().isEmpty());
    }

    /** Whether some slots are about to get another primary. */
    public boolean givesAway() {
        return givesAway && !yielded.isEmpty();
    }

    /**
     * Returns the number of consecutive failed attempts. After a failure, another node may be a better next primary.
     */
    int failedTries() {
        return failedTries;
    }

    public void tick(long now) {
        boolean wasYielding = !yielded.isEmpty();
        if (yielded.removeIf(role -> role.isOver())) {
            someWent = true;
            atRest = 0;
        }
        boolean isAnswered = granted && someWent || now - since > ANSWER_NANOS_MAX;
        if (wasYielding && yielded.isEmpty()) {
            nextAt = now + pauseNanos.getAsLong();
            pause = REFUSED_PAUSE_NANOS;
            failedTries = 0;
        } else if (wasYielding && asked && isAnswered) {
            keep(now);
        } else if (!wasYielding && now >= nextAt && coordinator.registered()) {
            begin(now);
        }
    }

    private void begin(long now) {
        yielded.addAll(reason.candidates());
        boolean restFirst = reason.hasTime() && (!someStayed || busyToo);
        busyToo = !restFirst;
        if (restFirst && yielded.stream().anyMatch(this::couldGoNow)) {
            yielded.removeIf(role -> !couldGoNow(role));
        }
        givesAway = false;
        for (PrimaryRole role : yielded) {
            boolean leaves = reason.goesToAnother(role);
            givesAway |= leaves;
            role.give(leaves);
        }
        atRest = 0;
        asked = false;
        granted = false;
        refused = false;
        someWent = false;
        since = now;
        nextAt = now + LOOK_AGAIN_NANOS;
    }

    private boolean couldGoNow(PrimaryRole role) {
        return !reason.goesToAnother(role) || role.atRest() && reason.isPassedOn(role);
    }

    /** Requests the new terms once the slots are drained. Slots that do not drain in time stay in their term. */
    public void endTurn(long now) {
        if (yielded.isEmpty() || asked) {
            return;
        }
        while (atRest < yielded.size() && hasComeToRest(yielded.get(atRest))) {
            atRest++;
        }
        boolean all = atRest == yielded.size();
        if (all || now - since > finish) {
            finish = all ? FINISH_NANOS_MIN : Math.min(2 * finish, FINISH_NANOS_MAX);
            someStayed = yielded.removeIf(role -> {
                boolean ready = hasComeToRest(role) && reason.stillStands(role);
                if (!ready) {
                    role.keep();
                }
                return !ready;
            });
            asked = true;
            since = now;
            if (yielded.isEmpty()) {
                nextAt = now + (reason.hasTime() ? REFUSED_PAUSE_NANOS : SOON_NANOS);
            } else {
                reason.ask(yielded);
            }
        }
    }

    /** Whether the role need not wait longer. That includes a role that no other node can take any more. */
    private boolean hasComeToRest(PrimaryRole role) {
        return !role.holding()
                || role.atRest() && (reason.isPassedOn(role) || !reason.stillStands(role));
    }

    /** Handles the coordinator's reply. Granted terms arrive with a view. */
    void answered(long now, Reply reply) {
        granted = reply.isOk();
        if (!granted && asked) {
            refused = true;
            keep(now);
        }
    }

    private void keep(long now) {
        someStayed = true;
        failedTries++;
        yielded.forEach(PrimaryRole::keep);
        yielded.clear();
        pause = Math.min(2 * pause, REFUSED_PAUSE_NANOS_MAX);
        nextAt = now
                + (reason.hasTime()
                        ? pause
                        : Math.min(pause, SOON_NANOS << Math.min(failedTries, DOUBLED_MAX)));
    }
}
