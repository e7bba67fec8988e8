package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.append.SlotChanges;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.PageWrite;
import io.ringkv.node.core.execution.buffer.ReplyVersions;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.Staging;
import io.ringkv.node.core.execution.write.WriteAdmission;
import io.ringkv.node.core.request.pending.StoredReply;
import io.ringkv.node.core.service.transaction.wire.LockReply;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/** Adds what a transaction has written to the changes of its batch, unless it has to be refused. */
final class TransactionResult {
    private static final int ROW_OVERHEAD_BYTES = 200;
    private static final Reply TOO_MANY_MESSAGES = Reply.error(
            ErrorCode.TOO_LARGE,
            "the transaction causes too many messages in one slot; nothing was written. Split it, or enable fewer notify-keyspace-events");

    private final Transaction transaction;
    private final LockedSlots slots;
    private final TransactionRun run;
    private long bytes;

    TransactionResult(TransactionRun run) {
        this.transaction = run.transaction;
        this.slots = run.slots;
        this.run = run;
    }

    long bytes() {
        return bytes;
    }

    /** Shows the rows of a run to the rest of its pass. Returns their size. */
    static long keepAsGuess(TransactionRun run) {
        long size = 0;
        for (Map.Entry<LockedSlot, RowKeyStore> entry : run.stores.entrySet()) {
            size += sizeOf(entry.getValue().rows());
            takeRows(entry.getKey(), entry.getValue().rows(), entry.getKey().guessedRows);
        }
        return size;
    }

    /** Returns the reply for the client. */
    Reply keep(Reply evaluated) {
        Reply refusal = evaluated.isOk() ? refusal() : null;
        if (refusal != null) {
            return refuse(refusal);
        }
        Reply reply = ReplyVersions.correct(transaction.request, evaluated, this::unlessInFuture);
        boolean writes = evaluated.isOk()
                && (!run.flushed.isEmpty()
                        || run.stores.values().stream().anyMatch(store -> writes(store.rows())));
        RequestId id = writes || transaction.mustStoreId() ? transaction.id : null;
        byte[] stored = id == null ? null : StoredReply.encodeIfShort(transaction.request, reply);
        if (id != null && stored == null) {
            return refuse(StoredReply.TOO_LONG);
        }
        if (!evaluated.isOk()) {
            run.discardAllButExpiries();
        }
        keepRows();
        if (id != null && stored != null) {
            bytes += stored.length;
            slots.get(transaction.firstSlot)
                    .changes
                    .results()
                    .add(new SlotChanges.StoredResult(transaction.firstKey, id, stored));
        }
        return reply;
    }

    /** A client retries a refused request under the same id, but a node must get the same reply. */
    private Reply refuse(Reply refusal) {
        return transaction.request.hasIdOfNode() ? keep(refusal) : refusal;
    }

    private static boolean writes(OperationRows rows) {
        return rows.count() > 0 || rows.messages().hasPublished();
    }

    private @Nullable Reply refusal() {
        long size = 0;
        for (Map.Entry<LockedSlot, RowKeyStore> entry : run.stores.entrySet()) {
            OperationRows rows = entry.getValue().rows();
            size += rows.bytes() + rows.pages().bytes();
            LockReply state = entry.getKey().state;
            if (state != null && !state.hasSpace() && rows.needsSpace()) {
                return WriteAdmission.FULL;
            }
            if (size > slots.bytesMax()) {
                return slots.tooLarge();
            }
            // The messages of a slot are part of its intent, which is one row.
            if (rows.messages().bytes() > run.limits.protocol().messagesBytesMax()) {
                return TOO_MANY_MESSAGES;
            }
        }
        return null;
    }

    private void keepRows() {
        run.flushed.forEach(slot -> slot.changes.addFlush());
        run.stores.forEach((slot, store) -> {
            OperationRows rows = store.rows();
            List<Message> messages =
                    rows.messages().afterEventsOf(rows.written(), slot.number, rows.nowMs());
            for (Message message : messages) {
                slot.changes.messages().add(message);
                bytes += message.bytes();
            }
            slots.messages.addAll(
                    messages.subList(0, messages.size() - rows.messages().all().size()));
            slots.needsMessageOrder |= rows.messages().hasPublished();
            bytes += sizeOf(rows);
            // A full store still takes deletes, but has no space to defer them.
            boolean hasSpace = slot.state != null && slot.state.hasSpace();
            slot.staging = Staging.of(
                    rows, hasSpace ? Staging.Deferral.IF_LARGE : Staging.Deferral.IF_NEEDED);
            if (slot.staging == null) {
                takeRows(slot, rows, slot.changes.rows());
            } else {
                slot.changes.rows().putAll(slot.staging.lastEntry());
            }
        });
        slots.messages.addAll(run.messages);
        slots.needsMessageOrder |=
                run.allRows.stream().filter(rows -> rows.messages().bytes() > 0).count() > 1;
    }

    private static long sizeOf(OperationRows rows) {
        return rows.bytes() + rows.pages().bytes() + (long) ROW_OVERHEAD_BYTES * rows.count();
    }

    private static void takeRows(LockedSlot slot, OperationRows rows, Map<Key, Row> into) {
        rows.written().forEach(written -> into.put(written.key(), written.row()));
        if (rows.count() > 0) {
            for (PageWrite page : rows.pages().takeAll()) {
                page.addTo(slot.number, into);
                if (page.content() == null || PageKeys.isGarbageList(page.key().bytes())) {
                    slot.usedPages.remove(page.key());
                } else {
                    slot.usedPages.add(page.key());
                }
            }
        }
        slot.pagesAllocated = rows.pages().allocated();
    }

    /** Rows get their versions after the reply, when the intents are replaced. So the reply has none for them. */
    private Version unlessInFuture(int slot, Version version) {
        LockReply state = slots.get(slot).state;
        return state != null && version.compareTo(state.position()) <= 0 ? version : Version.NONE;
    }
}
