package io.ringkv.node.core.gossip;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A table with one row for each member of the view, which also chooses the rows of the next message. A message carries
 * the most recent updates, and some other rows round-robin to make up for lost messages. How often an update is
 * retransmitted grows with the logarithm of the cluster's size. Only the view adds and removes members.
 */
final class GossipTable {
    private static final int NEWS_MAX = 12;
    private static final int OTHERS_MAX = 4;
    private static final int SENDS_PER_DOUBLING = 3;

    private final String self;
    private Map<String, GossipRow> rows = new TreeMap<>();
    private List<GossipRow> order = new ArrayList<>();
    private final List<GossipRow> news = new ArrayList<>();
    private int turn;

    GossipTable(String self, long start, String address) {
        this.self = self;
        rows.put(self, new GossipRow(self, start, address, 0));
    }

    void viewed(long now, View view) {
        Map<String, GossipRow> newRows = new TreeMap<>();
        newRows.put(self, own());
        for (Member member : view.members()) {
            if (member.state() != MemberState.REMOVED && !member.id().equals(self)) {
                GossipRow row = rows.get(member.id());
                if (row == null || row.start != member.incarnation()) {
                    row = new GossipRow(member.id(), member.incarnation(), member.address(), now);
                }
                row.address = member.address();
                row.counted = member.state() != MemberState.DOWN;
                newRows.put(row.id, row);
            }
        }
        rows = newRows;
        order = new ArrayList<>(newRows.values());
        news.removeIf(row -> newRows.get(row.id) != row);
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
    void heard(long now, String id, long epoch) {
        GossipRow row = rows.get(id);
        if (row != null) {
            row.newsAt = now;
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

    void take(long now, GossipEntry entry) {
        GossipRow row = rows.get(entry.id());
        if (row == null || row.start != entry.start()) {
            return;
        }
        if (entry.id().equals(self)) {
            contradict(now, entry);
        } else if (row.take(entry.withKnownSuspectors(rows::containsKey))) {
            addNews(now, row);
        }
    }

    /** Refutes a suspicion about this node. Only the suspected member can clear a suspicion. */
    private void contradict(long now, GossipEntry entry) {
        boolean answerable = entry.inc() < GossipEntry.INC_MAX;
        if (entry.isSuspect() && entry.inc() >= own().inc && answerable) {
            own().inc = entry.inc() + 1;
            addNews(now, own());
        }
    }

    /** Notes that this node could not reach the member, directly or through others. */
    void suspect(long now, GossipRow row) {
        row.mine = true;
        if (row.addSuspector(self)) {
            addNews(now, row);
        }
    }

    private void addNews(long now, GossipRow row) {
        row.newsAt = now;
        row.sends = SENDS_PER_DOUBLING * (32 - Integer.numberOfLeadingZeros(rows.size()));
        if (!news.contains(row)) {
            news.add(row);
        }
    }

    /**
     * Returns the entries for a message to a node: this node's own, the receiver's if it is suspect, recent updates,
     * and some others round-robin.
     */
    List<GossipEntry> linesFor(String to) {
        List<GossipRow> chosen = new ArrayList<>();
        chosen.add(own());
        GossipRow receiver = rows.get(to);
        if (receiver != null && receiver.isSuspect()) {
            chosen.add(receiver);
        }
        news.sort(Comparator.comparingInt((GossipRow row) -> row.sends).reversed());
        for (GossipRow row : news.subList(0, Math.min(news.size(), NEWS_MAX))) {
            row.sends--;
            add(chosen, row);
        }
        news.removeIf(row -> row.sends <= 0);
        for (int i = 0; i < Math.min(OTHERS_MAX, order.size()); i++) {
            turn = (turn + 1) % order.size();
            add(chosen, order.get(turn));
        }
        return chosen.stream().map(GossipRow::entry).toList();
    }

    private static void add(List<GossipRow> chosen, GossipRow row) {
        if (!chosen.contains(row)) {
            chosen.add(row);
        }
    }

    /** Returns the members that this node itself suspects and that the view expects to be alive. */
    List<String> suspectedHere() {
        return rows.values().stream()
                .filter(row -> row.mine && row.isSuspect() && row.counted)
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
