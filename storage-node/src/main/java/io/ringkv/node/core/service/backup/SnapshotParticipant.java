package io.ringkv.node.core.service.backup;

import io.ringkv.hashing.Shards;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.execution.serving.WritePauses;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.scan.MultiSlotReadBarrier;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * This node's part in a {@link BackupSnapshotProtocol}, for the slots of which it is the primary.
 */
final class SnapshotParticipant {
    private static final long CONFIRM_TIMEOUT_NANOS = 2_000_000_000L;
    private static final String NONE = "";

    private final NodeConfig config;
    private final DurableView views;
    private final PrimaryRoles roles;
    private final Rows rows;
    private final RequestPath requests;
    private final MultiSlotReadBarrier readBarrier;
    private final NodeSnapshots snapshots;
    private final SnapshotListener listener;
    /** The id of the backup for which writes were last paused. */
    private String pausedForBackup = NONE;

    private long pausedAt;

    SnapshotParticipant(
            NodeConfig config,
            DurableView views,
            PrimaryRoles roles,
            Rows rows,
            RequestPath requests,
            MultiSlotReadBarrier readBarrier,
            NodeSnapshots snapshots,
            SnapshotListener listener) {
        this.listener = listener;
        this.config = config;
        this.views = views;
        this.roles = roles;
        this.rows = rows;
        this.requests = requests;
        this.readBarrier = readBarrier;
        this.snapshots = snapshots;
    }

    /** All nodes must have the same view. Otherwise a slot might be in no node's snapshot, or in two. */
    void request(long now, Request request, Consumer<Reply> onReply) {
        String id = request.arguments().size() < 3 ? NONE : request.argument(1);
        String step = request.argument(0);
        if (step.equals(BackupSnapshotProtocol.END)) {
            requests.pauses.end(id);
            snapshots.release(id);
            listener.aborted(id);
            onReply.accept(Reply.ok());
            return;
        }
        Reply refusal = refusal(request, id);
        if (refusal != null) {
            onReply.accept(refusal);
            return;
        }
        long atMs = Long.parseLong(request.argument(2));
        if (step.equals(BackupSnapshotProtocol.FREEZE)
                && requests.writes.deferred.slotCount() > 0) {
            // A long operation that began before the pause has committed since, and is partly
            // applied.
            requests.intents.whenNone(
                    now,
                    now + WritePauses.TIMEOUT_NANOS,
                    at -> request(at, request, onReply),
                    onReply);
        } else if (step.equals(BackupSnapshotProtocol.FREEZE)) {
            freeze(
                    now,
                    id,
                    atMs,
                    request.argumentCount() > 3 ? request.argument(3) : NONE,
                    onReply);
        } else if (requests.pauses.isOn(pausedForBackup)) {
            onReply.accept(
                    Reply.error(ErrorCode.UNAVAILABLE, "another backup is starting; try again"));
        } else if (step.equals(BackupSnapshotProtocol.HOLD)) {
            pauseWrites(now, id);
            if (config.rules().isEnabled(Rule.X11)) {
                requests.intents.whenNone(
                        now,
                        now + WritePauses.TIMEOUT_NANOS,
                        at -> onReply.accept(Reply.ok()),
                        onReply);
            } else {
                onReply.accept(Reply.ok());
            }
        } else {
            pauseWrites(now, id);
            freeze(now, id, atMs, NONE, reply -> {
                snapshots.release(id);
                onReply.accept(reply);
            });
        }
    }

    private @Nullable Reply refusal(Request request, String id) {
        if (id.isEmpty() || !request.argument(2).matches("[0-9]{1,18}")) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "this step is internal to nodes, and needs a backup id and a timestamp");
        }
        return request.longOption(Option.EPOCH, -1) == views.epoch()
                ? readBarrier.refusal()
                : Primaries.VIEW_CHANGED.with("epoch", views.epoch());
    }

    private void pauseWrites(long now, String id) {
        pausedForBackup = id;
        pausedAt = now;
        requests.pauses.begin(now, id);
    }

    /**
     * Writes resume at once. The snapshot is valid only when its rows are committed and majorities have confirmed the
     * terms (rule B4).
     */
    private void freeze(long now, String id, long atMs, String target, Consumer<Reply> onReply) {
        if (!requests.pauses.isOn(id)) {
            onReply.accept(Reply.error(
                    ErrorCode.UNAVAILABLE,
                    "the write pause timed out before all nodes were ready"));
            return;
        }
        BitSet primarySlots = new BitSet(SlotSet.SLOTS);
        roles.all().forEach(role -> primarySlots.set(role.slot().number()));
        snapshots.add(
                now,
                id,
                new NodeSnapshot(
                        rows.snapshot(SlotSet.of(primarySlots)),
                        roles.all(),
                        atMs,
                        primaryShards(),
                        config.bounds().eventLoopValueBytes()));
        Reply frozen = (target.isEmpty() ? Reply.ok() : listener.frozen(now, id, atMs, target))
                .with("held-us", (now - pausedAt) / 1_000);
        readBarrier.add(now, now + CONFIRM_TIMEOUT_NANOS, frozen, onReply);
        requests.pauses.end(id);
    }

    /** Returns the indexes of this node's shards that take a snapshot, separated by commas. */
    private String primaryShards() {
        return views.view().assignedSlots().stream()
                .map(assigned -> assigned.assignment().primary())
                .filter(config::isOfThisNode)
                .distinct()
                .map(shard -> Integer.toString(Shards.indexOf(shard)))
                .collect(Collectors.joining(","));
    }
}
