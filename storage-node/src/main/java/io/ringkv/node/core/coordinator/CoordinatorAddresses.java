package io.ringkv.node.core.coordinator;

import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.protocol.Reply;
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
    private static final int FOLLOWED_MAX = 3;

    private final List<NodeConfig.Endpoint> configured;
    private final Supplier<View> view;
    private NodeConfig.@Nullable Endpoint leader;
    private NodeConfig.@Nullable Endpoint asked;
    private int next;
    private int followed;
    private int told;
    private final Set<NodeConfig.Endpoint> silent = new LinkedHashSet<>();
    private boolean answered;

    /** @param view returns the newest known view; {@link View#none} names no coordinators */
    CoordinatorAddresses(List<NodeConfig.Endpoint> configured, Supplier<View> view) {
        this.configured = configured;
        this.view = view;
    }

    /** Returns the coordinator to contact next; null if none is known. */
    NodeConfig.@Nullable Endpoint next() {
        NodeConfig.Endpoint named = leader;
        leader = null;
        if (named == null) {
            List<NodeConfig.Endpoint> all = all();
            named = all.isEmpty() ? null : all.get(next % all.size());
        }
        asked = named;
        answered = false;
        return named;
    }

    /**
     * Returns the coordinator to which another node should be redirected.
     *
     * @param leads whether the current coordinator is the leader; otherwise the coordinators of the view are returned
     *     round-robin
     */
    NodeConfig.@Nullable Endpoint forOthers(boolean leads) {
        if (leads) {
            return asked;
        }
        List<NodeConfig.Endpoint> named = new ArrayList<>();
        for (Coordinator one : view.get().coordinators()) {
            named.add(new NodeConfig.Endpoint(one.host(), one.port()));
        }
        List<NodeConfig.Endpoint> known = named.isEmpty() ? configured : named;
        return known.isEmpty() ? null : known.get(told++ % known.size());
    }

    List<NodeConfig.Endpoint> all() {
        Set<NodeConfig.Endpoint> all = new LinkedHashSet<>(configured);
        for (Coordinator one : view.get().coordinators()) {
            all.add(new NodeConfig.Endpoint(one.host(), one.port()));
        }
        return new ArrayList<>(all);
    }

    /** Records that the current coordinator is running, whatever its reply was. */
    void answered() {
        answered = true;
        silent.remove(asked);
    }

    /** Records that the connection to the current coordinator has failed. */
    void failed() {
        next++;
        if (!answered && asked != null) {
            silent.retainAll(all());
            silent.add(asked);
        }
    }

    /** Whether no coordinator responded to its latest connection attempt, since a leader was last found. */
    boolean allSilent() {
        return silent.containsAll(all());
    }

    /**
     * Records that the current coordinator is not the leader. Returns true if it named another one to contact at once.
     */
    boolean followRedirection(Reply reply) {
        next++;
        leader = NodeConfig.Endpoint.parseOrNull(reply.field("addr"));
        return leader != null && ++followed <= FOLLOWED_MAX;
    }

    /** Describes a NOT_LEADER reply, for logs. */
    String describeRedirection(Reply reply) {
        NodeConfig.Endpoint named = NodeConfig.Endpoint.parseOrNull(reply.field("addr"));
        if (named == null) {
            return "no coordinator leads, as far as " + asked
                    + " knows; start the coordinators that are down";
        }
        String id = reply.field("node");
        String known = id == null ? "" : ", which leads";
        return asked + " redirects this node to "
                + (id == null ? "a coordinator" : "coordinator " + id)
                + " at " + named
                + (silent.contains(named) ? ", which does not answer; start it" : known);
    }

    /** Records that the current coordinator is the leader. */
    void settled() {
        followed = 0;
        silent.clear();
    }
}
