package io.ringkv.node.core.execution.serving;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.execution.buffer.WholeStrings;
import io.ringkv.node.core.execution.read.KeyPrefetch;
import io.ringkv.node.core.execution.read.KeyPrefetch.Use;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.execution.write.LoadMeter;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads or counts the keys of several slots on their primary, all at one moment. A batch never waits for a slot: it ends with a
 * conflict instead, and its client's node then tries again, or sends one request per slot.
 *
 * <p>The block of the reply is that of the command. If asked for, the last cross-slot transaction of each key's slot
 * follows, as {@code term 8 | sequence 8}.
 */
final class MultiSlotReader {

    private static final int COMMIT_BYTES = 2 * Long.BYTES;

    /** Larger values gain nothing from a batch. */
    private static final int ROW_BYTES_MAX = 256 << 10;

    private final DurableView views;

    private final Rows rows;
    private final int valueBytesMax;
    private final KeyPrefetch prefetch;

    private final PrimaryExecutor executor;
    private final ReadConfirmation confirmation;
    private final OperationReplies replies;
    private final LoadMeter load;
    private final RespWriter writer = new RespWriter();
    private final ByteBuf block = Unpooled.buffer();

    MultiSlotReader(
            DurableView views,
            LocalSlots storage,
            PrimaryExecutor executor,
            ReadConfirmation confirmation,
            OperationReplies replies,
            LoadMeter load,
            int valueBytesMax) {
        this.views = views;

        this.rows = storage.rows();
        this.valueBytesMax = valueBytesMax;
        this.prefetch = storage.newPrefetch();

        this.executor = executor;
        this.confirmation = confirmation;
        this.replies = replies;
        this.load = load;
    }

    /** Returns the commit that a reply names for one of its keys, counted from the last one. */
    static Version lastCommitIn(byte[] block, int index) {
        int at = block.length - (index + 1) * COMMIT_BYTES;
        return new Version(Bytes.getLong(block, at), Bytes.getLong(block, at + Long.BYTES));
    }

    void read(
            long now,
            Operation operation,
            Args part,
            boolean withCommits,
            Consumer<Reply> onReply) {
        List<Key> keys = new ArrayList<>(part.count());
        for (byte[] name : part.keys()) {
            Key key = new Key(Slots.of(operation.request().database(), name), name);
            keys.add(key);
            prefetch.add(key, Use.READ);
        }
        prefetch.run();
        List<PrimaryRole> serving = new ArrayList<>(keys.size());
        for (Key key : keys) {
            PrimaryRole role = executor.roleIfOpen(key.slot());
            if (role == null || PageKeys.isReserved(key.bytes())) {
                onReply.accept(Reply.conflict());
                return;
            }
            serving.add(role);
        }

        // The sender's epoch confirms only what held before the read. A transaction may since have
        // committed in a new term of one slot, and the old term of another. Only its commits would
        // show that.
        MultiSlotConfirmation confirmed = new MultiSlotConfirmation(
                views, confirmation, operation, withCommits && operation.isConfirmedBySender());
        boolean returnsValues = part.command().merge() == Declaration.Merge.ARRAY;
        Rows.Need need = returnsValues ? Rows.Need.VALUE : Rows.Need.METADATA;
        boolean touches = operation.touchesKeys();
        long found = 0;
        long bytes = 0;
        writer.to(block.clear(), operation.command().resp3());
        if (returnsValues) {
            writer.array(keys.size());
        }
        for (int i = 0; i < keys.size(); i++) {
            PrimaryRole role = serving.get(i);
            Row row = executor.readRow(now, role, keys.get(i), need, touches);
            bytes += row == null ? 0 : bytesToRead(row, returnsValues);
            if (bytes > ROW_BYTES_MAX || returnsValues && !tryWriteValue(role, row)) {
                onReply.accept(Reply.conflict());
                return;
            }
            found += row != null && row.holdsKey() ? 1 : 0;
            load.countRequests(role.slotNumber(), 1);
            confirmed.await(role, row);
        }
        if (!returnsValues) {
            writer.integer(found);
        }
        for (int i = 0; withCommits && i < keys.size(); i++) {
            Version commit = serving.get(i).lastCommit();
            block.writeLong(commit.term()).writeLong(commit.sequence());
        }
        replyWhen(confirmed, Reply.ok().withBlock(ByteBufUtil.getBytes(block)), onReply);
    }

    private void replyWhen(MultiSlotConfirmation confirmed, Reply values, Consumer<Reply> onReply) {
        if (!replies.canHold(values.blockBytes())) {
            onReply.accept(Reply.conflict());
            return;
        }
        replies.hold(values);
        confirmed.then(outcome -> {
            replies.release(values);
            onReply.accept(outcome.isOk() ? values : outcome);
        });
    }

    private static long bytesToRead(Row row, boolean returnsValue) {
        return returnsValue && row.holdsPagedString()
                ? StringValue.lengthOf(row)
                : row.bytes().length;
    }

    private boolean tryWriteValue(PrimaryRole role, @Nullable Row row) {
        if (row == null || row.type() != ValueType.STRING) {
            writer.nil();
        } else if (row.hasPages()) {
            byte[] value = new WholeStrings(rows, valueBytesMax).read(role.slotNumber(), row);
            if (value == null) {
                return false;
            }
            writer.bulk(value);
        } else {
            writer.bulk(row.valueBuffer());
        }
        return true;
    }
}
