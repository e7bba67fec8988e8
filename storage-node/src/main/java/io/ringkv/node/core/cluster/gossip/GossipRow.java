package io.ringkv.node.core.cluster.gossip;

import io.ringkv.protocol.Item;

import java.util.ArrayList;
import java.util.List;

/**
 * What this node knows about one incarnation of a member. A suspicion lasts until the member itself refutes it with a
 * higher {@code swimIncarnation}. No other node can withdraw it (Das, Gupta, Motivala 2002).
 */
final class GossipRow {
    final String id;
    final long processIncarnation;
    String address;
    /** Whether the view expects the member to be alive, so that a suspicion is useful. */
    boolean expectedAlive = true;

    long swimIncarnation;
    final List<String> suspectors = new ArrayList<>();
    /** Whether this node itself could not reach the member, directly or through others. */
    boolean suspectedLocally;

    /** The number of further messages that carry this row as a recent update. */
    int retransmitsLeft;

    long updatedAt;
    /** The epoch of the member's view, as it last reported itself; 0 before that. */
    long epoch;

    /** The last time at which this node requested the member's view. */
    long fetchedAt = Long.MIN_VALUE;

    GossipRow(String id, long processIncarnation, String address, long now) {
        this.id = id;
        this.processIncarnation = processIncarnation;
        this.address = address;
        this.updatedAt = now;
    }

    boolean isSuspect() {
        return !suspectors.isEmpty();
    }

    /** Merges an entry. Returns true if the row has changed. */
    boolean merge(GossipEntry entry) {
        if (entry.swimIncarnation() > swimIncarnation) {
            swimIncarnation = entry.swimIncarnation();
            suspectors.clear();
            suspectors.addAll(entry.suspectors());
            suspectedLocally = false;
            return true;
        }
        boolean changed = false;
        for (String suspector : entry.swimIncarnation() == swimIncarnation
                ? entry.suspectors()
                : List.<String>of()) {
            changed |= addSuspector(suspector);
        }
        return changed;
    }

    /**
     * Adds a suspector. Returns true if it was new; only the first few are kept. A member with the highest
     * {@code swimIncarnation} is never suspected, because it could not refute the suspicion. Only a forged entry can have that number.
     */
    boolean addSuspector(String node) {
        boolean refutable = swimIncarnation < GossipEntry.SWIM_INCARNATION_MAX;
        boolean isNew = refutable
                && suspectors.size() < GossipEntry.SUSPECTORS_MAX
                && !suspectors.contains(node);
        return isNew && suspectors.add(node);
    }

    GossipEntry entry() {
        return new GossipEntry(id, processIncarnation, swimIncarnation, address, suspectors);
    }

    Item item(long now) {
        Item item = Item.of(id)
                .with("addr", address)
                .with("start", processIncarnation)
                .with("inc", swimIncarnation)
                .with("epoch", epoch)
                .with("state", isSuspect() ? "suspect" : "alive");
        Item more = isSuspect() ? item.with("by", String.join(",", suspectors)) : item;
        return more.with("age-ms", (now - updatedAt) / 1_000_000);
    }
}
