package io.ringkv.node.core.replication.replica;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;

/**
 * The read leases that this node has granted to primaries (rule E6). When a primary with a lease loses a slot, this
 * node makes no promises to other primaries until the lease has expired. Adopting the new view is a promise too, but it
 * has no effect until this node reports it to the next primary. A restarted node does not know its earlier leases, so
 * it first waits for one lease duration.
 */
public final class GrantedLeases implements DurableView.Listener {
    /** The mode of {@code CONFIRM} that requests a lease. */
    public static final String MODE = "lease";

    /** The other node's clock may run slower than this one's. */
    private static final int MARGIN_PERCENT = 10;

    private record Lease(long incarnation, long epoch, long until) {}

    private final long leaseWithMarginNanos;
    private final boolean enforced;
    private final Map<String, Lease> leases = new TreeMap<>();
    private Runnable whenExpired = () -> {};
    private boolean waiting;
    private long waitsUntil;

    public GrantedLeases(NodeConfig config) {
        leaseWithMarginNanos = config.timing().leaseNanos() / 100 * (100 + MARGIN_PERCENT);
        enforced = config.rules().isEnabled(Rule.E6);
    }

    /** Sets the callback that runs on the event loop when promises are allowed again. */
    public void whenExpired(Runnable action) {
        whenExpired = action;
    }

    /** @param grantedBefore earlier incarnations of this node may have granted leases */
    public void start(long now, boolean grantedBefore) {
        if (grantedBefore) {
            waitUntil(now, now + leaseWithMarginNanos);
        }
    }

    /**
     * Records a read confirmation that was sent to a primary. The primary either requested a lease or has given up the
     * one that it had.
     *
     * @param at when the request arrived, which is never before it was sent
     * @param epoch the epoch of this node's view
     */
    void confirmed(long at, InboundPeer to, boolean leaseRequested, long epoch) {
        if (leaseRequested) {
            leases.put(to.node(), new Lease(to.incarnation(), epoch, at + leaseWithMarginNanos));
        } else {
            leases.remove(to.node());
        }
    }

    @Override
    public void adopted(long now, View before, View view) {
        for (Iterator<Map.Entry<String, Lease>> all = leases.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<String, Lease> next = all.next();
            Lease lease = next.getValue();
            Member holder = view.member(next.getKey());
            boolean keepsItsSlots = holder != null
                    && holder.incarnation() == lease.incarnation
                    && holder.lostEpoch() <= lease.epoch;
            if (!keepsItsSlots) {
                all.remove();
                waitUntil(now, lease.until);
            }
        }
    }

    private void waitUntil(long now, long time) {
        if (enforced && time > now) {
            waitsUntil = waiting ? Math.max(waitsUntil, time) : time;
            waiting = true;
        }
    }

    /** Whether promises must wait for another primary's lease to expire. */
    public boolean mustHoldBackPromises() {
        return waiting;
    }

    public void tick(long now) {
        if (waiting && now >= waitsUntil) {
            waiting = false;
            whenExpired.run();
        }
    }
}
