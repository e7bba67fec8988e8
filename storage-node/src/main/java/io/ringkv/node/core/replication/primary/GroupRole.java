package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.slot.GroupState;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** This node's role as primary of the consistency group in one term. It decides when each follower may catch up. */
public final class GroupRole {
    /** A longer wait would cost more availability than rule S9 gains. */
    private static final long TURN_WAIT_NANOS = 250_000_000L;

    private final long term;
    private final GroupState state;
    private final DurableEffects effects;
    private final Rules rules;
    private final List<PrimaryRole> roles = new ArrayList<>();
    private final List<GroupFollower> followers = new ArrayList<>();
    private @Nullable QuorumTracker tracker;
    private Version recovered = Version.NONE;
    private int recoveredSlots;
    private boolean awaitsReplica;

    public GroupRole(long term, GroupState state, DurableEffects effects, Rules rules) {
        this.term = term;
        this.state = state;
        this.effects = effects;
        this.rules = rules;
    }

    public long term() {
        return term;
    }

    public GroupState state() {
        return state;
    }

    public List<PrimaryRole> roles() {
        return roles;
    }

    Rules rules() {
        return rules;
    }

    /** Call this before the role has followers. */
    public void add(PrimaryRole role) {
        if (tracker == null) {
            tracker =
                    new QuorumTracker(SlotSet.SLOTS, role.assignment().voters().size());
        }
        roles.add(role);
        role.group(this);
        role.shareTracker(tracker, role.slotNumber());
    }

    /** Has a row for each slot number. */
    QuorumTracker tracker() {
        return Objects.requireNonNull(tracker);
    }

    GroupFollower add(Follower ofSlot) {
        for (GroupFollower known : followers) {
            if (known.disk().equals(ofSlot.voter())) {
                known.add(ofSlot);
                return known;
            }
        }
        GroupFollower added = new GroupFollower(this, ofSlot);
        followers.add(added);
        return added;
    }

    /** Returns the position of the replica whose state this term has started with; none if the slots were recovered separately. */
    Version recovered() {
        return recovered;
    }

    public void recovered(Version source) {
        recovered = source;
    }

    /** Whether a majority has promised, but none of it can be the source of the recovery (rule S6). */
    public boolean awaitsReplica() {
        return awaitsReplica;
    }

    public void awaitsReplica(boolean waits) {
        awaitsReplica = waits;
    }

    /** @param onStored runs for all roles once the last slot is recovered, and this node is complete on disk (rule S7) */
    public void slotRecovered(Consumer<PrimaryRole> onStored) {
        if (++recoveredSlots == roles.size()) {
            state.markComplete(new Version(term, 0));
            afterSync(() -> roles.forEach(onStored));
        }
    }

    void afterSync(Runnable effect) {
        if (rules.isEnabled(Rule.S7)) {
            effects.afterSync(effect);
        } else {
            effects.afterTurn(effect);
        }
    }

    public void lost(Peer peer) {
        followers.stream()
                .filter(follower -> follower.peer() == peer)
                .forEach(GroupFollower::reset);
    }

    /** Lets the slots that remain in this term continue separately. */
    public void dissolve() {
        for (PrimaryRole role : roles) {
            if (!role.hasEnded()) {
                role.group(null);
                role.followers().forEach(Follower::leaveGroup);
            }
        }
        followers.forEach(GroupFollower::dissolve);
    }

    /** Takes the followers' next steps. Returns whether the slots of one of them can be queried now. */
    boolean advance(long now, View view, ReplyCacheSync replies) {
        boolean anyStarts = false;
        for (int i = 0; recoveredSlots == roles.size() && i < followers.size(); i++) {
            GroupFollower follower = followers.get(i);
            follower.advance(now, replies);
            if (follower.isWaiting() && !mustWait(now, view, follower)) {
                follower.startCatchUp();
                anyStarts = true;
            }
        }
        return anyStarts;
    }

    /** While one follower is partial, the other can still replace this node if it is the more advanced (rule S9). */
    private boolean mustWait(long now, View view, GroupFollower waiting) {
        return rules.isEnabled(Rule.S9)
                && now - waiting.begunAt() < TURN_WAIT_NANOS
                && followers.stream()
                        .anyMatch(other -> other != waiting
                                && view.isUp(other.disk())
                                && other.goesBefore(waiting));
    }
}
