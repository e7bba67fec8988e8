package io.ringkv.node.core.cluster.coordinator;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Chooses the coordinator to contact next. A leader named by another coordinator comes first. The others, from the
 * configuration and the newest view, are tried round-robin. A few consecutive redirects are followed at once; if
 * coordinators keep redirecting to each other, the normal reconnect delay applies.
 */
final class CoordinatorAddresses {
    private static final int REDIRECTS_MAX = 3;

    private final List<Address> configured;
    private final Supplier<View> view;
    private @Nullable Address leader;
    private @Nullable Address current;
    private int next;
    private int redirects;
    private int referrals;
    private final Set<Address> unresponsive = new LinkedHashSet<>();
    private boolean responded;

    /** @param view returns the newest known view; {@link View#none} names no coordinators */
    CoordinatorAddresses(List<Address> configured, Supplier<View> view) {
        this.configured = configured;
        this.view = view;
    }

    /** Returns the coordinator to contact next; null if none is known. */
    @Nullable
    Address next() {
        Address named = leader;
        leader = null;
        if (named == null) {
            List<Address> all = all();
            named = all.isEmpty() ? null : all.get(next % all.size());
        }
        current = named;
        responded = false;
        return named;
    }

    /**
     * Returns the coordinator to which another node should be redirected.
     *
     * @param currentIsLeader whether the current coordinator is the leader; otherwise the coordinators of the view are returned
     *     round-robin
     */
    @Nullable
    Address forRedirect(boolean currentIsLeader) {
        if (currentIsLeader) {
            return current;
        }
        List<Address> named = new ArrayList<>();
        for (Coordinator coordinator : view.get().coordinators()) {
            named.add(new Address(coordinator.host(), coordinator.port()));
        }
        List<Address> known = named.isEmpty() ? configured : named;
        return known.isEmpty() ? null : known.get(referrals++ % known.size());
    }

    List<Address> all() {
        Set<Address> all = new LinkedHashSet<>(configured);
        for (Coordinator coordinator : view.get().coordinators()) {
            all.add(new Address(coordinator.host(), coordinator.port()));
        }
        return new ArrayList<>(all);
    }

    /** Records that the current coordinator is running, whatever its reply was. */
    void responded() {
        responded = true;
        unresponsive.remove(current);
    }

    /** Records that the connection to the current coordinator has failed. */
    void failed() {
        next++;
        if (!responded && current != null) {
            unresponsive.retainAll(all());
            unresponsive.add(current);
        }
    }

    /** Whether no coordinator responded to its latest connection attempt, since a leader was last found. */
    boolean allUnresponsive() {
        return unresponsive.containsAll(all());
    }

    /**
     * Records that the current coordinator is not the leader. Returns true if it named another one to contact at once.
     */
    boolean followRedirection(Reply reply) {
        next++;
        leader = Address.orNull(reply.field("addr"));
        return leader != null && ++redirects <= REDIRECTS_MAX;
    }

    /** Describes a NOT_LEADER reply, for logs. */
    String describeRedirection(Reply reply) {
        Address named = Address.orNull(reply.field("addr"));
        if (named == null) {
            return "no coordinator leads, as far as " + current
                    + " knows; start the coordinators that are down";
        }
        String id = reply.field("node");
        String known = id == null ? "" : ", which leads";
        return current + " redirects this node to "
                + (id == null ? "a coordinator" : "coordinator " + id)
                + " at " + named
                + (unresponsive.contains(named) ? ", which does not answer; start it" : known);
    }

    /** Records that the current coordinator is the leader. */
    void leaderFound() {
        redirects = 0;
        unresponsive.clear();
    }
}
