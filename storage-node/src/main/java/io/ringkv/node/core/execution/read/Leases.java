package io.ringkv.node.core.execution.read;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.NodeConfig;

import java.util.function.BooleanSupplier;

/**
 * This node's read leases as a primary (rule E6). A lease is a read confirmation that stays valid for a fixed time, so
 * that reads need no confirmation of their own. Each CONFIRM message requests a new lease. A message that does not
 * request one releases all earlier leases, so that another primary need not wait for them to expire.
 */
public final class Leases {
    private final long durationNanos;
    private final boolean enabled;
    private BooleanSupplier isHandingOff = () -> false;
    private long now;
    private boolean requested;
    private boolean used;
    /** Leases of this round and of earlier ones have been released. */
    private long releasedThroughRound;

    public Leases(NodeConfig config) {
        durationNanos = config.timing().leaseNanos();
        enabled = config.leases();
    }

    /** Sets the condition under which no lease is held: slots are about to be handed off to another node. */
    public void suspendWhile(BooleanSupplier handoffPending) {
        isHandingOff = handoffPending;
    }

    /** Called at the end of an event loop turn, before any replies. All reads of the turn arrived before this time. */
    void endTurn(long time) {
        now = time;
    }

    /** Whether a CONFIRM is due: to renew leases that are in use and half expired, or to release them at once. */
    boolean isConfirmDue(long lastRequestedAt) {
        return requested
                && (isHandingOff.getAsBoolean()
                        || used && now - lastRequestedAt > durationNanos / 2);
    }

    /** Records that a CONFIRM is sent. Returns whether it requests a lease. */
    boolean onConfirmSent(long round) {
        requested = enabled && !isHandingOff.getAsBoolean();
        used = false;
        if (!requested) {
            releasedThroughRound = round;
        }
        return requested;
    }

    /** Whether a peer's lease confirms a term now. If so, the leases count as in use. */
    boolean useIfValid(Peer peer, long term) {
        Peer.Lease lease = peer.lease();
        boolean isValid = enabled
                && term <= lease.epoch()
                && lease.round() > releasedThroughRound
                && now < lease.round() + durationNanos;
        used |= isValid;
        return isValid;
    }
}
