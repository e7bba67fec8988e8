package io.ringkv.node.core.transaction;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.node.core.multikey.PageWrite;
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

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The decisions of the transaction manager: for each slot, the last batch that has committed there. They are internal
 * rows of {@link Slots#TRANSACTION_LOG}. A row may be overwritten, because the slot's next intent is on disk behind the
 * previous batch's rows; so the log needs no cleanup. The batches with very many slots share one row, which lists each with
 * the slots in which it is the last of them.
 */
final class TransactionLog {
    /** The field of an outcome with the term of the manager. */
    static final String TERM = "term";

    private static final Key SHARED_KEY = keyOf(0xffff);

    private record Decision(Version batch, List<Integer> slots) {}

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
        return writes.isBusy(Slots.TRANSACTION_LOG);
    }

    Version openBatch() {
        Version batch = new Version(term, ++lastNumber);
        open = batch;
        return batch;
    }

    /** Commits the open batch, once the result is durable. */
    DurableWrites.Wait decide(
            PrimaryRole role, Version batch, List<Integer> slots, boolean inSharedRow) {
        SlotChanges changes = new SlotChanges();
        if (inSharedRow) {
            new PageWrite(SHARED_KEY, null, sharedRowWith(new Decision(batch, slots)))
                    .addTo(Slots.TRANSACTION_LOG, changes.rows());
        } else {
            byte[] name = Wire.encode(out -> Wire.writeVersion(out, batch));
            slots.forEach(slot -> new PageWrite(keyOf(slot), null, name)
                    .addTo(Slots.TRANSACTION_LOG, changes.rows()));
        }
        writes.internal.write(role, changes);
        return durableWrites.await(role);
    }

    private byte[] sharedRowWith(Decision newest) {
        Set<Integer> replaced = new LinkedHashSet<>(newest.slots);
        List<Decision> all = sharedDecisions();
        all.forEach(older -> older.slots.removeAll(replaced));
        all.removeIf(older -> older.slots.isEmpty());
        all.add(newest);
        return Wire.encode(out -> Wire.writeList(out, all, decision -> {
            Wire.writeVersion(out, decision.batch);
            Wire.writeList(out, decision.slots, out::writeShort);
        }));
    }

    private List<Decision> sharedDecisions() {
        Row row = rows.peek(Slots.TRANSACTION_LOG, SHARED_KEY);
        if (row == null) {
            return new ArrayList<>();
        }
        ByteBuf in = Unpooled.wrappedBuffer(row.value());
        return Wire.readList(in, () -> new Decision(Wire.readVersion(in), Wire.readSlots(in)));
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
        boolean isShared =
                sharedDecisions().stream().anyMatch(decision -> decision.batch.equals(batch));
        return Reply.ok()
                .with(TERM, term)
                .withBlock(Wire.encodeSlots(slots.stream()
                        .filter(slot -> isShared || hasCommitted(batch, slot))
                        .toList()));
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
