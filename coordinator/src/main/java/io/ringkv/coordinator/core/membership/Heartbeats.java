package io.ringkv.coordinator.core.membership;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.liveness.Probing;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.Proposals;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.coordinator.core.move.Colocator;
import io.ringkv.hashing.Shards;
import io.ringkv.model.actor.WallClock;
import io.ringkv.model.request.Heartbeat;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.legacy.OldFormats;
import io.ringkv.protocol.view.Member;

import java.util.function.Consumer;

/** Handles {@code HEARTBEAT}: records a node's report, and admits a node that is not UP yet. */
public final class Heartbeats {
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Membership membership;
    private final Proposals proposals;
    private final Probing probing;
    private final Colocator colocator;
    private final WallClock clock;
    private final long nodeTimeoutNanos;

    public Heartbeats(
            Metadata metadata,
            NodeStates nodeStates,
            Membership membership,
            Proposals proposals,
            Probing probing,
            Colocator colocator,
            WallClock clock,
            long nodeTimeoutNanos) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.membership = membership;
        this.proposals = proposals;
        this.probing = probing;
        this.colocator = colocator;
        this.clock = clock;
        this.nodeTimeoutNanos = nodeTimeoutNanos;
    }

    public void heartbeat(long now, long connection, Heartbeat heartbeat, Consumer<Reply> respond) {
        Member member = metadata.view().member(heartbeat.node());
        NodeStates.Node node = nodeStates.of(heartbeat.node());
        boolean isPulse = heartbeat instanceof Heartbeat.Pulse;
        if (member == null
                || (isPulse ? node.connection < 0 : node.connection != connection)
                || member.incarnation() != heartbeat.incarnation()) {
            respond.accept(Reply.error(
                    ErrorCode.STALE_EPOCH,
                    "this incarnation is not registered on this connection; register again"));
            return;
        }
        node.lastHeartbeatAt = now;
        if (heartbeat instanceof Heartbeat.Pulse pulse) {
            // A slow sync or a garbage collection gets as much time as a silent process does.
            node.stalled = pulse.turnAgeNanos() > nodeTimeoutNanos;
            respond.accept(Reply.ok());
            return;
        }
        Heartbeat.Report report = (Heartbeat.Report) heartbeat;
        node.update(report);
        if (Membership.isCurrentProcess(metadata.view(), member.id(), member.incarnation())) {
            nodeStates.of(member.node()).shards =
                    (int) Math.min(Shards.MAX, report.setup().shards());
        }
        Target target = metadata.target();
        Reply reply = Reply.ok()
                .with("epoch", metadata.view().epoch())
                .with("clock", clock.millis())
                .with("format", Formats.CURRENT)
                .with("users", metadata.catalog().version())
                .with("moves", target.mode() == Target.Mode.RUNNING ? "running" : "paused")
                .with("throttle", shareOf(member, target.bytesPerSecond()));
        respond.accept(colocator.expeditesMoves() ? reply.with("expedite", 1) : reply);
        proposals.propose(() -> membership.onHeartbeat(member.id()));
        if (membership.awaitsAdmission(member)) {
            admit(now, member, node);
        }
    }

    /** Divides a node's rate limit among its shards. It rounds up, because 0 means no limit. */
    private long shareOf(Member shard, long bytesPerSecond) {
        int shards = bytesPerSecond == 0
                ? 1
                : Math.max(1, metadata.view().shardsOf(shard.node()).size());
        return -Math.floorDiv(-bytesPerSecond, shards);
    }

    /** This runs with every heartbeat until the node is UP, because a proposal or a reply may be lost. */
    private void admit(long now, Member member, NodeStates.Node node) {
        if (node.format < metadata.view().format()) {
            node.notAdmittedReason =
                    "it runs an older version, which does not support the data format of this cluster. "
                            + OldFormats.ADVICE;
        } else if (node.reachableAtAddress) {
            proposals.propose(() -> membership.up(member.id()));
        } else if (!node.pingInFlight) {
            node.pingInFlight = true;
            probing.ping(
                    now,
                    member,
                    (id, result) -> onPingResult(member, result == Probing.ProbeResult.REACHED));
        }
    }

    private void onPingResult(Member pingedMember, boolean reachable) {
        NodeStates.Node node = nodeStates.of(pingedMember.id());
        if (node.incarnation != pingedMember.incarnation()) {
            return;
        }
        node.pingInFlight = false;
        if (node.format < metadata.view().format()) {
            return;
        }
        Member now = metadata.view().member(pingedMember.id());
        if (now == null || now.isUp()) {
            return;
        }
        node.failedPings = reachable ? 0 : node.failedPings + 1;
        node.reachableAtAddress = reachable && node.connection >= 0;
        node.notAdmittedReason = reachable
                ? null
                : "it does not answer at its advertised address; check --advertise";
        if (node.reachableAtAddress) {
            proposals.propose(() -> membership.up(pingedMember.id()));
        }
    }
}
