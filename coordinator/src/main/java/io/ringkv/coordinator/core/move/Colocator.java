package io.ringkv.coordinator.core.move;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.hashing.Shards;
import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.ShardLoad;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.ColocatedSlots;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the {@link ColocationPolicy} on the leading coordinator, and explains the place of database 0 to operators.
 * {@link Moves} does the work.
 */
public final class Colocator {
    private static final long SAMPLE_NANOS = 1_000_000_000L;

    /** The size of a slot is unknown until its new primary has reported it, which it does every ten seconds. */
    private static final long SIZES_KNOWN_NANOS = 11_000_000_000L;

    /** If every node has all slots, sizes do not matter. The wait then only keeps a move apart from a failover. */
    private static final long CALM_NANOS = 6_000_000_000L;

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Moves moves;
    private final DatabaseSize size;
    private final Consumer<String> journal;
    private Colocation known = Colocation.OFF;
    private boolean isMoving;
    private long sampledAt;
    private ColocationPolicy policy = new ColocationPolicy(known);
    private long epoch;
    private long epochSince;
    private @Nullable String obstacle;

    public Colocator(
            Metadata metadata, NodeStates nodeStates, Moves moves, Consumer<String> journal) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.moves = moves;
        this.size = new DatabaseSize(metadata, nodeStates, moves);
        this.journal = journal;
    }

    public void becameLeader(long now) {
        known = metadata.target().colocation();
        policy = new ColocationPolicy(known);
        obstacle = null;
        isMoving = false;
        sampledAt = now;
        epochSince = now;
    }

    /** Call it on the leader after each committed entry. */
    public void metadataChanged() {
        Colocation before = known;
        known = metadata.target().colocation();
        if (!known.equals(before)) {
            policy = new ColocationPolicy(known);
            obstacle = null;
        }
        if (known.isColocated() != before.isColocated()) {
            isMoving = true;
            journal.accept(description());
        }
    }

    /** Returns the record of the policy's next decision, or none. */
    public List<MetadataRecord> next(long now) {
        if (epoch != metadata.view().epoch()) {
            epoch = metadata.view().epoch();
            epochSince = now;
        }
        boolean isDue = now - sampledAt >= SAMPLE_NANOS;
        if (isDue) {
            sampledAt = now;
            sample();
        }
        Colocation next = known.isColocated()
                ? policy.decideWhileColocated(
                        isStrict(),
                        reasonToSpread(isDue),
                        () -> isDue && isSettled(now) && size.copiesLittle())
                : policy.decideWhileSpread(
                        () -> isDue && isSettled(now) && size.obstacle() == null, size::isSmall);
        return next.equals(known)
                ? List.of()
                : List.of(new MetadataRecord.TargetSet(metadata.target().withColocation(next)));
    }

    private boolean isStrict() {
        return metadata.catalog().settings().isStrict();
    }

    private Colocation.@Nullable State reasonToSpread(boolean isDue) {
        if (!isDue || !size.isTooLarge()) {
            return null;
        }
        return known.isPreferred() && metadata.view().format() >= Formats.SAFE_DEFAULTS
                ? Colocation.State.DISPLACED
                : Colocation.State.TOO_LARGE;
    }

    private void sample() {
        // A single shard has all slots anyway.
        if (metadata.target().members().size() > 1) {
            policy.sample(load());
        }
        obstacle = !known.isColocated() && (known.isPreferred() || policy.transactionsDominate())
                ? findObstacle()
                : null;
        if (isMoving && hasArrived()) {
            isMoving = false;
            journal.accept(description());
        }
    }

    private ShardLoad load() {
        View view = metadata.view();
        List<ShardLoad> loads = view.members().stream()
                .filter(Member::isUp)
                .map(member -> nodeStates.of(member.id()).load)
                .toList();
        Member manager = view.primaryOf(Slots.TRANSACTION_LOG);
        return new ShardLoad(
                loads.stream().mapToLong(ShardLoad::transactions).sum(),
                loads.stream().mapToLong(ShardLoad::otherRequests).sum(),
                manager == null ? 0 : nodeStates.of(manager.id()).load.cpuPercent());
    }

    private boolean isSettled(long now) {
        return now - epochSince >= (size.isFullyReplicated() ? CALM_NANOS : SIZES_KNOWN_NANOS)
                && canMove()
                && moves.remaining().isEmpty();
    }

    private boolean canMove() {
        Target target = metadata.target();
        return target.mode() == Target.Mode.RUNNING
                && metadata.view().members().stream()
                        .allMatch(member -> member.isUp() || !target.isOnRing(member.id()));
    }

    private @Nullable String findObstacle() {
        if (!known.isAuto()) {
            return known.reason();
        }

        if (policy.isBackingOff()) {
            return known.reason() + " the last time";
        }
        if (!canMove()) {
            return "moves are paused, or a node is down";
        }
        return size.obstacle();
    }

    private boolean hasArrived() {
        View view = metadata.view();
        return known.isColocated()
                ? ColocatedSlots.isComplete(view)
                : moves.remaining().isEmpty()
                        && view.assignedSlots().stream()
                                .map(View.AssignedSlots::assignment)
                                .allMatch(each -> each.primary()
                                                .equals(each.voters().get(0).node())
                                        || !view.isUp(each.voters().get(0)));
    }

    /** Whether nodes should not slow down moves for their clients, who gain nothing until the last slot has arrived. */
    public boolean expeditesMoves() {
        return isMoving || known.isColocated();
    }

    private String description() {
        View view = metadata.view();
        Member manager = view.primaryOf(Slots.TRANSACTION_LOG);
        String place = isMoving ? "spreading over the ring" : "spread over the ring";
        if (known.isColocated()) {
            place = manager != null && ColocatedSlots.isComplete(view)
                    ? "colocated on " + manager.node()
                    : "moving to one primary";
        }
        return "database 0 is " + place + ", because " + known.reason() + unlikePlan(view);
    }

    /** A plan names the preferred primary, to which colocated slots do not return after a failover. */
    private String unlikePlan(View view) {
        Assignment log = view.assignment(Slots.TRANSACTION_LOG);
        if (log == null || !known.isColocated() || !ColocatedSlots.isComplete(view)) {
            return "";
        }
        String preferred = log.voters().get(0).node();
        return preferred.equals(log.primary())
                ? ""
                : "; it has left its preferred primary " + Shards.nodeOf(preferred)
                        + ", and need not return";
    }

    /** Returns what happened and why; null if there is nothing to say. */
    @Nullable
    String note() {
        if (known.isPreferred()) {
            return preferredNote();
        }
        if (obstacle != null) {
            return "cross-slot transactions or pipelines dominate database 0, but it stays spread, because "
                    + obstacle;
        }

        return isMoving || known.isColocated() || known.reversals() > 0 ? description() : null;
    }

    /** Says what the guarantees of one Redis cost in this placement. On a single shard they cost nothing. */
    private @Nullable String preferredNote() {
        if (metadata.target().members().size() <= 1) {
            return null;
        }
        String cost = metadata.view().group().isOpen()
                ? "it runs on one event loop, as in Redis"
                : "with cross-slot strict, that makes pipelines and commands on several keys slow";
        String place = obstacle == null || isMoving
                ? description()
                : "database 0 is spread over the ring, because " + obstacle;
        return place + "; " + cost + ". To scale out instead: kv config set cross-slot relaxed";
    }

    public Reply addedTo(Reply health) {
        Reply status = health.with(
                "cross-slot", metadata.catalog().settings().crossSlot().toString());
        String note = note();
        Item item = obstacle == null || known.isPreferred()
                ? Item.of("NOTE")
                : Item.of("NOTE").with("colocation", "blocked");
        return note == null ? status : status.withItem(item.withText(note));
    }
}
