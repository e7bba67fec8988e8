package io.ringkv.node.core.move;

import io.ringkv.node.core.cluster.ViewKeeper;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.coordinator.CoordinatorLink;
import io.ringkv.node.core.copy.MoveThrottle;
import io.ringkv.node.core.primary.Follower;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.takeover.RoleKeeper;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Hands off primary roles to other nodes (rule T9). Roles return to the preferred primary once it is in sync, one batch
 * of slots at a time. If this node is shutting down or its disk is full, all roles are handed off. The coordinator
 * starts the terms of the new primaries.
 */
public final class HandOver implements Yielding.Reason {
    private static final int PART_OF_SLOTS = 512;
    private static final long PAUSE_NANOS = 100_000_000L;

    private final NodeConfig config;
    private final RoleKeeper roleKeeper;
    private final ViewKeeper views;
    private final MoveThrottle pace;
    private final BooleanSupplier diskFull;
    private final CoordinatorLink coordinator;
    private final Yielding yielding;
    private boolean leaving;

    public HandOver(
            NodeConfig config,
            RoleKeeper roleKeeper,
            ViewKeeper views,
            MoveThrottle pace,
            BooleanSupplier diskFull,
            CoordinatorLink coordinator) {
        this.config = config;
        this.roleKeeper = roleKeeper;
        this.views = views;
        this.pace = pace;
        this.diskFull = diskFull;
        this.coordinator = coordinator;
        this.yielding = new Yielding(this, coordinator, this::pauseNanos);
    }

    public Yielding yielding() {
        return yielding;
    }

    /** From now on, hands off every role that another node can take. */
    public void leave() {
        leaving = true;
        yielding.lookSoon();
    }

    @Override
    public List<PrimaryRole> candidates() {
        List<PrimaryRole> candidates = new ArrayList<>();
        if (!toAnyReplica() && !preferredIsBack()) {
            return candidates;
        }
        int most = partMax();
        for (PrimaryRole role : roleKeeper.all()) {
            // Unless the coordinator has declined a handoff, the first candidates suffice.
            if (candidates.size() >= most && yielding.failedTries() == 0) {
                break;
            }
            if (role.active() && !role.giving() && heir(role) != null) {
                candidates.add(role);
            }
        }
        return nextPart(candidates, most);
    }

    /**
     * Returns the next batch of candidates. Each failed attempt moves on to another batch, so that roles that the
     * coordinator declined do not block the others. The coordinator may know that their successor is unhealthy.
     */
    private List<PrimaryRole> nextPart(List<PrimaryRole> able, int most) {
        int parts = Math.max(1, (able.size() + most - 1) / most);
        int from = yielding.failedTries() % parts * most;
        return able.subList(from, Math.min(from + most, able.size()));
    }

    /**
     * Only roles that return to their preferred primary are throttled under client load, because no shutdown or full
     * disk waits for them.
     */
    private int partMax() {
        if (leaving) {
            return SlotSet.SLOTS;
        }
        return diskFull.getAsBoolean() ? PART_OF_SLOTS : pace.batchSize(PART_OF_SLOTS);
    }

    private long pauseNanos() {
        return toAnyReplica() ? PAUSE_NANOS : pace.pauseNanos(PAUSE_NANOS);
    }

    @Override
    public boolean stillStands(PrimaryRole role) {
        return heir(role) != null;
    }

    @Override
    public boolean goesToAnother(PrimaryRole role) {
        return true;
    }

    @Override
    public boolean isPassedOn(PrimaryRole role) {
        Follower heir = heir(role);
        return heir != null && heir.holdsEverything();
    }

    @Override
    public boolean hasTime() {
        return !toAnyReplica();
    }

    @Override
    public void ask(List<PrimaryRole> given) {
        Map<String, BitSet> slotsByHeir = new TreeMap<>();
        for (PrimaryRole role : given) {
            Follower heir = heir(role);
            if (heir != null) {
                slotsByHeir
                        .computeIfAbsent(heir.voter().node(), node -> new BitSet(SlotSet.SLOTS))
                        .set(role.slot().number());
            }
        }
        StringBuilder lines = new StringBuilder();
        slotsByHeir.forEach((heir, slots) -> lines.append(lines.length() == 0 ? "" : "\n")
                .append(heir)
                .append(' ')
                .append(SlotSet.of(slots)));
        coordinator.send(
                coordinator
                        .fromThisIncarnation(Verb.HAND_OVER)
                        .value(lines.toString().getBytes(StandardCharsets.UTF_8)),
                yielding::answered);
    }

    private boolean toAnyReplica() {
        return leaving || diskFull.getAsBoolean();
    }

    /**
     * Whether this node is the primary of slots whose preferred primary is another node that is healthy again. Usually
     * there are none.
     */
    private boolean preferredIsBack() {
        View view = views.view();
        for (View.Share share : view.shares()) {
            Assignment assignment = share.assignment();
            String preferred = assignment.voters().get(0).node();
            boolean isForAnother =
                    assignment.primary().equals(config.id()) && !preferred.equals(config.id());
            if (isForAnother && isWell(view.member(preferred))) {
                return true;
            }
        }
        return false;
    }

    static boolean isWell(@Nullable Member member) {
        return member != null && member.isUp() && !member.doubtful();
    }

    /**
     * Returns the follower that should become primary; null if there is none. A follower that has every write comes
     * first. After a failed handoff the choice moves on to the next follower.
     */
    private @Nullable Follower heir(PrimaryRole role) {
        boolean anybody = toAnyReplica();
        boolean isPreferred = role.assignment().voters().get(0).node().equals(config.id());
        if (isPreferred && !anybody) {
            return null;
        }
        List<Follower> able = new ArrayList<>(2);
        for (Follower follower : role.followers()) {
            if ((anybody || follower.index() == 0) && couldServe(follower)) {
                able.add(follower);
            }
        }
        if (able.stream().anyMatch(Follower::holdsEverything)) {
            able.removeIf(follower -> !follower.holdsEverything());
        }
        return able.isEmpty() ? null : able.get(yielding.failedTries() % able.size());
    }

    private boolean couldServe(Follower follower) {
        return follower.isVoter()
                && follower.state() == Follower.State.IN_SYNC
                && follower.reachable()
                && isWell(views.view().member(follower.voter().node()));
    }
}
