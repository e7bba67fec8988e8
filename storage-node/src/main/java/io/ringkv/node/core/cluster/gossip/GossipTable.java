package io.ringkv.node.core.cluster.gossip;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A table with one row for each member of the view, which also chooses the rows of the next message. A message carries
 * the most recent updates, and some other rows round-robin to make up for lost messages. How often an update is
 * retransmitted grows with the logarithm of the cluster's size. Only the view adds and removes members.
 */
final class GossipTable {
    private static final int UPDATES_MAX = 12;
    private static final int OTHERS_MAX = 4;
    private static final int RETRANSMIT_MULTIPLIER = 3;

    private final String self;
    private Map<String, GossipRow> rows = new TreeMap<>();
    private List<GossipRow> order = new ArrayList<>();
    private final List<GossipRow> updates = new ArrayList<>();
    private int roundRobinIndex;

    GossipTable(String self, long processIncarnation, String address) {
        this.self = self;
        rows.put(self, new GossipRow(self, processIncarnation, address, 0));
    }

    void onView(long now, View view) {
        Map<String, GossipRow> newRows = new TreeMap<>();
        newRows.put(self, own());
        for (Member member : view.members()) {
            if (member.state() != MemberState.REMOVED && !member.id().equals(self)) {
                GossipRow row = rows.get(member.id());
                if (row == null || row.processIncarnation != member.incarnation()) {
                    row = new GossipRow(member.id(), member.incarnation(), member.address(), now);
                }
                row.address = member.address();
                row.expectedAlive = member.state() != MemberState.DOWN;
                newRows.put(row.id, row);
            }
        }
        rows = newRows;
        order = new ArrayList<>(newRows.values());
        updates.removeIf(row -> newRows.get(row.id) != row);
    }

    private GossipRow own() {
        return Objects.requireNonNull(rows.get(self));
    }

    @Nullable
    GossipRow get(String id) {
        return rows.get(id);
    }

    /** Returns the ids of all other members, in order. */
    List<String> others() {
        return rows.keySet().stream().filter(id -> !id.equals(self)).toList();
    }

    /** Records a message that came directly from this member. Its epoch replaces the one that it reported before. */
    void onReceived(long now, String id, long epoch) {
        GossipRow row = rows.get(id);
        if (row != null) {
            row.updatedAt = now;
            row.epoch = epoch;
        }
    }

    /** Returns the highest epoch that any member last reported of its own view. */
    long newestEpoch() {
        return rows.values().stream().mapToLong(row -> row.epoch).max().orElse(0);
    }

    /**
     * Returns the member whose view to fetch next: one with a view newer than this epoch. A member is not tried again
     * before all others were, so a member that reports a view it cannot deliver blocks nothing. Among equals, the
     * newest view wins. Returns null if there is none.
     */
    @Nullable
    GossipRow fetchNext(long now, long epoch, Predicate<String> isConnected) {
        GossipRow next = rows.values().stream()
                .filter(row -> row.epoch > epoch && isConnected.test(row.id))
                .min(Comparator.comparingLong((GossipRow row) -> row.fetchedAt)
                        .thenComparing(row -> row.epoch, Comparator.reverseOrder()))
                .orElse(null);
        if (next != null) {
            next.fetchedAt = now;
        }
        return next;
    }

    void merge(long now, GossipEntry entry) {
        GossipRow row = rows.get(entry.id());
        if (row == null || row.processIncarnation != entry.processIncarnation()) {
            return;
        }
        if (entry.id().equals(self)) {
            refute(now, entry);
        } else if (row.merge(entry.withKnownSuspectors(rows::containsKey))) {
            addUpdate(now, row);
        }
    }

    /** Refutes a suspicion about this node. Only the suspected member can clear a suspicion. */
    private void refute(long now, GossipEntry entry) {
        boolean refutable = entry.swimIncarnation() < GossipEntry.SWIM_INCARNATION_MAX;
        if (entry.isSuspect() && entry.swimIncarnation() >= own().swimIncarnation && refutable) {
            own().swimIncarnation = entry.swimIncarnation() + 1;
            addUpdate(now, own());
        }
    }

    /** Notes that this node could not reach the member, directly or through others. */
    void suspect(long now, GossipRow row) {
        row.suspectedLocally = true;
        if (row.addSuspector(self)) {
            addUpdate(now, row);
        }
    }

    private void addUpdate(long now, GossipRow row) {
        row.updatedAt = now;
        row.retransmitsLeft =
                RETRANSMIT_MULTIPLIER * (32 - Integer.numberOfLeadingZeros(rows.size()));
        if (!updates.contains(row)) {
            updates.add(row);
        }
    }

    /**
     * Returns the entries for a message to a node: this node's own, the receiver's if it is suspect, recent updates,
     * and some others round-robin.
     */
    List<GossipEntry> entriesFor(String to) {
        Set<GossipRow> chosen = new LinkedHashSet<>();
        chosen.add(own());
        GossipRow receiver = rows.get(to);
        if (receiver != null && receiver.isSuspect()) {
            chosen.add(receiver);
        }
        updates.sort(
                Comparator.comparingInt((GossipRow row) -> row.retransmitsLeft).reversed());
        for (GossipRow row : updates.subList(0, Math.min(updates.size(), UPDATES_MAX))) {
            row.retransmitsLeft--;
            chosen.add(row);
        }
        updates.removeIf(row -> row.retransmitsLeft <= 0);
        for (int i = 0; i < Math.min(OTHERS_MAX, order.size()); i++) {
            roundRobinIndex = (roundRobinIndex + 1) % order.size();
            chosen.add(order.get(roundRobinIndex));
        }
        return chosen.stream().map(GossipRow::entry).toList();
    }

    /** Returns the members that this node itself suspects and that the view expects to be alive. */
    List<String> suspectedHere() {
        return rows.values().stream()
                .filter(row -> row.suspectedLocally && row.isSuspect() && row.expectedAlive)
                .map(row -> row.id)
                .toList();
    }

    int suspected() {
        return (int) rows.values().stream().filter(GossipRow::isSuspect).count();
    }

    /** Returns the table for display. */
    List<Item> items(long now) {
        return rows.values().stream().map(row -> row.item(now)).toList();
    }
}
