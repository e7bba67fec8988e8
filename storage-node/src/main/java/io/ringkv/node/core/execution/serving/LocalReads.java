package io.ringkv.node.core.execution.serving;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.execution.buffer.ReadReply;
import io.ringkv.node.core.execution.buffer.WatchPosition;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.execution.write.Committer;
import io.ringkv.node.core.execution.write.Outcome;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.scrub.ReadRepairQueue;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.Level;

import org.jspecify.annotations.Nullable;

/** Executes the reads that were routed to this node, from its own rows. */
final class LocalReads {
    private final NodeConfig config;
    private final Rows rows;
    private final WritePath writes;
    private final ReadConfirmation reads;
    private final OperationReplies replies;

    private final ReadRepairQueue readRepairQueue;
    private final ClusterClock clock;

    LocalReads(
            NodeConfig config,
            Rows rows,
            WritePath writes,
            ReadConfirmation reads,
            OperationReplies replies,
            ReadRepairQueue readRepairQueue,
            ClusterClock clock) {
        this.config = config;
        this.rows = rows;
        this.writes = writes;
        this.reads = reads;
        this.replies = replies;

        this.readRepairQueue = readRepairQueue;
        this.clock = clock;
    }

    /**
     * Replies at once, because a read at level {@code one} may return an older value. Returns false if the read takes
     * so long that the primary must execute it.
     */
    boolean readAsReplica(long now, Operation operation) {
        Row row = operation.verb() == Verb.CALL
                ? null
                : rows.find(operation.slot(), operation.key(), needOf(operation));
        Reply reply = needsEvaluator(operation, row)
                ? writes.commands.readReplica(now, operation, config.rules())
                : readReply(now, operation, row);
        if (reply != null) {
            replies.complete(operation, reply);
        }
        return reply != null;
    }

    /** Replies at once, because the read that computed the chunks has been confirmed. */
    void readChunk(long now, Operation operation) {
        replies.complete(operation, writes.largeReplies.next(now, operation));
    }

    /** Reads the newest state. The reply waits for its read confirmation, because this node may have been replaced. */
    Outcome readAsPrimary(long now, Operation operation, PrimaryRole role) {
        Row row = readRow(now, role, operation.key(), needOf(operation));
        if (operation.level() == Level.ALL) {
            readRepairQueue.request(operation.slot());
        }
        if (operation.verb() == Verb.WATCH) {
            watch(operation, role, row);
        } else if (needsEvaluator(operation, row)) {
            return writes.commands.execute(now, operation, role, row);
        } else {
            Reply reply = readReply(now, operation, row);
            if (!replies.refuseIfCannotHold(operation, reply.blockBytes())) {
                reads.add(operation, role, Committer.sequenceToAwait(role, row), reply);
            }
        }
        return Outcome.DONE;
    }

    /** A command loads the value later if it needs it. */
    private static Rows.Need needOf(Operation read) {
        return switch (read.verb()) {
            case GET -> Rows.Need.VALUE;
            case CALL -> Rows.Need.METADATA_THEN_PART;
            default -> Rows.Need.METADATA;
        };
    }

    @Nullable
    Row readRow(long now, PrimaryRole role, Key key, Rows.Need need) {
        Row row = writes.internal.expireIfDue(
                now, role, key, rows.find(role.slotNumber(), key, need));
        writes.readCounts.add(row != null && row.holdsKey());
        return row;
    }

    /** Replies with the slot's last log position, once that position is committed (rule G7). */
    private void watch(Operation operation, PrimaryRole role, @Nullable Row row) {
        Version position = new Version(role.term(), role.lastSequence());
        Version since = WatchPosition.of(operation.action());
        if (since == null && (row == null || !row.holdsKey())) {
            writes.watched.add(role);
        }
        Reply reply = since == null
                        || WatchPosition.isUnchanged(role.slot().watermarks().purged(), row, since)
                ? Reply.ok()
                : Reply.conflict();
        reads.add(operation, role, position.sequence(), reply.with("place", position));
    }

    private Reply readReply(long now, Operation operation, @Nullable Row row) {
        long nowMs = row == null || row.expiryMs() == Row.NEVER ? 0 : clock.millis(now);
        return ReadReply.of(operation.verb(), row, nowMs);
    }

    private static boolean needsEvaluator(Operation read, @Nullable Row row) {
        return read.verb() == Verb.CALL
                || read.verb() == Verb.GET && row != null && row.holdsPagedString();
    }
}
