package io.ringkv.coordinator.core.liveness;

import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Decides which nodes are DOWN. A node is DOWN after silence for the node timeout. It is DOWN earlier if its connection
 * broke and no other node reaches it, or if it was silent for half of the timeout and enough nodes suspect it. A wrong
 * decision costs time, never safety (rule M2).
 */
public final class FailureDetector {
    private static final int FAILED_PROBES_MIN = 3;

    private final CoordinatorConfig config;
    private final NodeStates nodeStates;
    private final Probing probing;
    private final Supplier<View> view;
    private final BiConsumer<String, String> down;
    private final Suspicions suspicions;
    private final Map<String, ReachabilityCheck> checks = new TreeMap<>();
    private @Nullable String previousLeader;
    private long graceUntil = Long.MAX_VALUE;
    private long detectFrom = Long.MAX_VALUE;

    /** @param down receives the node's id and the reason */
    public FailureDetector(
            CoordinatorConfig config,
            NodeStates nodeStates,
            Probing probing,
            Supplier<View> view,
            BiConsumer<String, String> down) {
        this.config = config;
        this.nodeStates = nodeStates;
        this.probing = probing;
        this.view = view;
        this.down = down;
        this.suspicions = new Suspicions(nodeStates, view, config.nodeTimeoutNanos() / 2);
    }

    /** Starts a grace period in which silence makes no node DOWN, because a new leader has received no heartbeats yet. */
    public void becameLeader(long now) {
        graceUntil = now + config.nodeTimeoutNanos() + CoordinatorConfig.GRACE_NANOS;
        detectFrom = graceUntil;
    }

    /** Call this while another coordinator leads. */
    public void follows(String leader) {
        previousLeader = leader;
    }

    /**
     * A {@code kv server} loses its coordinator and its node at once, so no leader has seen that node's connection break. Its
     * slots must not wait for the grace period. The check starts once enough other nodes have registered to take part.
     */
    private void checkPreviousLeader(long now, String id) {
        List<Member> others = view.get().members().stream()
                .filter(member -> member.isUp() && !member.node().equals(id))
                .toList();
        if (2
                        * others.stream()
                                .filter(member -> nodeStates.of(member.id()).connection >= 0)
                                .count()
                > others.size()) {
            previousLeader = null;
            view.get().shardsOf(id).forEach(shard -> suspect(now, shard.id()));
        }
    }

    /** Whether this coordinator leads but has not yet had the time to hear from all live nodes. */
    public boolean isInGracePeriod(long now) {
        return now < graceUntil;
    }

    /** Gives all nodes time to report again, because this process may have missed their messages. */
    public void extendGracePeriod(long now) {
        detectFrom = Math.max(
                detectFrom, now + config.nodeTimeoutNanos() + CoordinatorConfig.GRACE_NANOS);
    }

    /** Handles the broken connection of a registered node. This process and other nodes try to reach it. */
    public void suspect(long now, String id) {
        Member target = view.get().member(id);
        if (target == null || !target.isUp()) {
            return;
        }
        List<Member> probers = view.get().members().stream()
                .filter(member -> member.shard() == 0
                        && !member.node().equals(target.node())
                        && member.isUp()
                        && nodeStates.of(member.id()).connection >= 0)
                .toList();
        if (probers.isEmpty()) {
            return;
        }
        ReachabilityCheck check = new ReachabilityCheck(target, probers.size());
        ReachabilityCheck before = checks.put(id, check);
        if (before != null) {
            before.finished = true;
        }
        probing.ping(now, target, (nodeId, result) -> check.onPingResult(result));
        probers.forEach(member -> probing.probe(
                now, member, target, (nodeId, result) -> check.onProbeResult(result)));
    }

    /**
     * A check of one incarnation of a node whose connection broke. A single failure may be due to the link of the
     * probing node. The node is therefore DOWN only if neither this process nor several other nodes can reach it. If
     * only a few others reply, their replies suffice. A single success ends the check.
     */
    private final class ReachabilityCheck {
        private final Member target;
        private int pendingProbes;
        private int failedProbes;
        private boolean pingFailed;
        private boolean finished;

        ReachabilityCheck(Member target, int probers) {
            this.target = target;
            this.pendingProbes = probers;
        }

        void onPingResult(Probing.ProbeResult result) {
            pingFailed = result == Probing.ProbeResult.NOT_REACHED;
            finished |= !pingFailed;
            decide();
        }

        void onProbeResult(Probing.ProbeResult result) {
            pendingProbes--;
            failedProbes += result == Probing.ProbeResult.NOT_REACHED ? 1 : 0;
            finished |= result == Probing.ProbeResult.REACHED;
            decide();
        }

        private void decide() {
            boolean enough =
                    failedProbes >= FAILED_PROBES_MIN || pendingProbes == 0 && failedProbes > 0;
            if (!finished && pingFailed && enough) {
                finished = true;
                Member member = view.get().member(target.id());
                boolean same = member != null && member.incarnation() == target.incarnation();
                if (same && nodeStates.of(target.id()).connection < 0) {
                    down.accept(target.id(), "its connection broke, and no other node reaches it");
                }
            }
        }
    }

    public void tick(long now) {
        if (previousLeader != null) {
            checkPreviousLeader(now, previousLeader);
        }
        List<Member> monitored = view.get().members().stream()
                .filter(FailureDetector::isMonitored)
                .toList();
        long silence = now - lastHeard(monitored);
        boolean wasIsolated = nodeStates.isolated();
        if (now >= detectFrom || wasIsolated) {
            nodeStates.isolated(
                    silence > config.nodeTimeoutNanos() / 2 && seemsIsolated(monitored));
        }
        if (nodeStates.isolated() && silence > config.nodeTimeoutNanos() * 2 / 3) {
            // After a shorter silence, all nodes report again before the node timeout.
            extendGracePeriod(now);
            nodeStates.disconnectSilent(now - config.nodeTimeoutNanos());
        }
        if (nodeStates.isolated()) {
            return;
        }
        if (wasIsolated) {
            // The other nodes need time to return too, some of them over new connections.
            detectFrom = Math.max(detectFrom, now + config.nodeTimeoutNanos() / 3);
        }
        if (now < detectFrom) {
            return;
        }
        for (Member member : monitored) {
            NodeStates.Node node = nodeStates.of(member.id());
            long silentSince =
                    Math.max(node.lastHeartbeatAt, detectFrom - config.nodeTimeoutNanos());
            if (now - silentSince > config.nodeTimeoutNanos()) {
                down.accept(member.id(), "it was silent for longer than the node timeout");
            } else if (suspicions.confirm(now, member, silentSince)) {
                down.accept(member.id(), "it is silent, and other nodes cannot reach it either");
            }
        }
    }

    /**
     * Whether this process is probably the one that is partitioned. This is the case if all of several nodes fall
     * silent while their connections stay open. They still serve, so declaring them DOWN would end their terms
     * needlessly.
     */
    private boolean seemsIsolated(List<Member> monitored) {
        boolean anyConnected =
                monitored.stream().anyMatch(member -> nodeStates.of(member.id()).connection >= 0);
        return nodeStates.isolated()
                || anyConnected
                        && monitored.stream().map(Member::node).distinct().count() > 1;
    }

    private long lastHeard(List<Member> members) {
        long newest = 0;
        for (Member member : members) {
            newest = Math.max(newest, nodeStates.of(member.id()).lastHeartbeatAt);
        }
        return newest;
    }

    /**
     * Whether the node can be declared DOWN. A joining node can, because it may be the primary of slots, which wait
     * until it is DOWN.
     */
    private static boolean isMonitored(Member member) {
        return switch (member.state()) {
            case JOINING, UP, DRAINING -> true;
            case DOWN, REMOVED -> false;
        };
    }
}
