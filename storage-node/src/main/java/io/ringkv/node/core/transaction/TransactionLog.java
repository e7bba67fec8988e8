package io.ringkv.node.core.transaction;

import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.write.SlotChanges;
import io.ringkv.node.core.write.WritePath;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;

/**
 * The decisions of the transaction manager: for each slot, the last batch that has committed there. They are internal
 * rows of {@link Slots#TRANSACTION_LOG}. A row may be overwritten, because the slot's next intent is on disk behind the
 * previous batch's rows; so the log needs no cleanup.
 */
final class TransactionLog {
    /** The field of an outcome with the term of the manager. */
    static final String TERM = "term";

    private final RoleTable roles;
    private final Rows rows;
    private final WritePath writes;
    private final DurableWrites durableWrites;
    private long term;
    private long lastNumber;
    private @Nullable Version open;

    /** The state with which this term started. Until it is on disk, a power cut may bring back another one. */
    private DurableWrites.@Nullable Wait recovered;

    private boolean isRecoveredOnDisk;

    TransactionLog(RoleTable roles, Rows rows, WritePath writes, DurableWrites durableWrites) {
        this.roles = roles;
        this.rows = rows;
        this.writes = writes;
        this.durableWrites = durableWrites;
    }

    /** Returns null unless this node is the manager. */
    @Nullable
    PrimaryRole role() {
        PrimaryRole role = roles.of(Slots.TRANSACTION_LOG);
        if (role != null && role.term() != term) {
            term = role.term();
            lastNumber = 0;
            open = null;
            recovered = null;
            isRecoveredOnDisk = false;
        }
        return role;
    }

    /** Whether a batch could commit now. Otherwise it would only keep its slots locked. */
    boolean isWritable(long now, PrimaryRole role) {
        return role.serves() && !role.holdsRequests() && writes.admission.canReplicate(now, role);
    }

    /** Whether a long operation runs in the log's database. A decision would restart it. */
    boolean isBusy() {
        return writes.longOperations.isLocked(Slots.TRANSACTION_LOG);
    }

    Version openBatch() {
        Version batch = new Version(term, ++lastNumber);
        open = batch;
        return batch;
    }

    /** Commits the open batch, once the result is durable. */
    DurableWrites.Wait decide(PrimaryRole role, Version batch, Collection<Integer> slots) {
        byte[] name = Wire.encode(out -> Wire.writeVersion(out, batch));
        SlotChanges changes = new SlotChanges();
        for (int slot : slots) {
            Key key = keyOf(slot);
            changes.rows()
                    .put(key, Row.page(Slots.TRANSACTION_LOG, key.bytes(), Version.NONE, name));
        }
        writes.internal.write(role, changes);
        return durableWrites.await(role);
    }

    /** Call this method once the open batch is durably committed, or will never be. */
    void closeBatch() {
        open = null;
    }

    private static Key keyOf(int slot) {
        return new Key(Slots.TRANSACTION_LOG, PageKeys.decision(slot));
    }

    /** Replies to {@link Step#OUTCOME}. Only the log ends an intent, and never a timeout (rule X5). */
    Reply outcome(Version batch, List<Integer> slots) {
        PrimaryRole role = role();
        if (role == null || !role.serves() || batch.term() > term) {
            return Reply.error(ErrorCode.UNAVAILABLE, "this node is not the transaction manager");
        }
        if (batch.equals(open) || batch.term() < term && !isRecoveredOnDisk(role)) {
            return Reply.ok();
        }
        return Reply.ok()
                .with(TERM, term)
                .withBlock(Wire.encodeSlots(
                        slots.stream().filter(slot -> hasCommitted(batch, slot)).toList()));
    }

    private boolean hasCommitted(Version batch, int slot) {
        Row row = rows.peek(Slots.TRANSACTION_LOG, keyOf(slot));
        return row != null && batch.equals(Wire.readVersion(Unpooled.wrappedBuffer(row.value())));
    }

    private boolean isRecoveredOnDisk(PrimaryRole role) {
        DurableWrites.Wait wait = recovered == null ? durableWrites.await(role) : recovered;
        recovered = wait;
        if (wait.isDurable()) {
            isRecoveredOnDisk = true;
            wait.abandon();
        }
        return isRecoveredOnDisk;
    }
}
