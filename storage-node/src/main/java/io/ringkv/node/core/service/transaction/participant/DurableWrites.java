package io.ringkv.node.core.service.transaction.participant;

import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.DurableEffects;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells when a slot's log is on the disks of a majority, whatever durability is configured (rule X4). A power cut may
 * otherwise take the intent of one slot, or the decision, and leave the rest of a transaction.
 */
public final class DurableWrites {
    /** The log of one slot, up to where it ended when this object was made. */
    public static final class Wait {
        private final PrimaryRole role;
        private final LogEnd end;
        private final Map<Follower, Sync> syncs = new LinkedHashMap<>(4);
        private boolean isOnOwnDisk;
        private boolean isAbandoned;

        private Wait(PrimaryRole role) {
            this.role = role;
            this.end = LogEnd.of(role);
        }

        public boolean isCommitted() {
            return end.isCommitted();
        }

        public boolean isDurable() {
            if (!isCommitted()) {
                return false;
            }
            int disks = isOnOwnDisk ? 1 : 0;
            for (Map.Entry<Follower, Sync> entry : syncs.entrySet()) {
                Follower follower = entry.getKey();
                boolean isOnDisk = follower.syncPeriod() == entry.getValue().period
                        && follower.matchSequence() >= end.sequence()
                        && follower.peer().syncs().hasSyncedSince(entry.getValue().requestedBefore);
                disks += isOnDisk ? 1 : 0;
            }
            return disks >= role.majority() || !role.rules().isEnabled(Rule.X4);
        }

        private boolean isOver() {
            return isAbandoned || role.hasEnded();
        }

        public void abandon() {
            isAbandoned = true;
        }

        /**
         * A follower that is in sync has been sent the whole log, so its next sync covers that. Returns whether
         * enough followers have been asked.
         */
        private boolean requestSyncs() {
            int disks = 1;
            for (Follower follower : role.followers()) {
                Sync sync = syncs.get(follower);
                int period = follower.isVoter() ? follower.syncPeriod() : 0;
                if (period != 0 && (sync == null || sync.period != period)) {
                    syncs.put(follower, new Sync(period, follower.peer().syncs().syncsRequested()));
                    follower.peer().syncs().markNeeded();
                }
                disks += period == 0 ? 0 : 1;
            }
            return disks >= role.majority();
        }
    }

    private record Sync(int period, long requestedBefore) {}

    private final DurableEffects effects;
    private final Peers peers;
    private final List<Wait> waits = new ArrayList<>();

    /** The waits that may lack a sync request. A large batch has too many to check them all in each turn. */
    private final List<Wait> unchecked = new ArrayList<>();

    public DurableWrites(DurableEffects effects, Peers peers) {
        this.effects = effects;
        this.peers = peers;
    }

    Wait await(PrimaryRole role) {
        Wait wait = new Wait(role);
        if (role.rules().isEnabled(Rule.X4)) {
            waits.add(wait);
            unchecked.add(wait);
            effects.afterSync(() -> wait.isOnOwnDisk = true);
        }
        return wait;
    }

    /** Call this method after the turn's records have been sent, so that the requests follow them. */
    public void requestSyncs() {
        if (waits.isEmpty()) {
            return;
        }
        unchecked.removeIf(wait -> wait.isOver() || wait.requestSyncs());
        peers.all().forEach(peer -> peer.syncs().requestIfNeeded());
    }

    /** A follower that has reconnected must be asked again. */
    public void tick() {
        waits.removeIf(Wait::isOver);
        unchecked.clear();
        unchecked.addAll(waits);
    }
}
