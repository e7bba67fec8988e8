package io.ringkv.node.core.service.transaction.participant;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.execution.append.SlotChanges;
import io.ringkv.node.core.execution.buffer.PageWrite;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.service.transaction.wire.TransactionFields;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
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
 *
 * <p>An undecided commit group of version 0.4.0 has a row for each batch, which lists the slots of its intents.
 */
public final class TransactionLog {
    /** The field of an outcome with the term of the manager. */
    static final String TERM = "term";

    /** The field of an outcome with the number of a group's batches that have committed. */
    static final String BATCHES = "batches";

    private static final int FIRST_GROUP_ROW = 0x8000;
    private static final Key SHARED_KEY = keyOf(0xffff);

    private record BatchSlots(Version batch, List<Integer> slots) {
        void write(ByteBuf out) {
            WireFields.writeVersion(batch, out);
            WireFields.writeList(out, slots, out::writeShort);
        }

        static BatchSlots read(ByteBuf in) {
            return new BatchSlots(WireFields.readVersion(in), TransactionFields.readSlots(in));
        }
    }

    /** @param batches for each batch, the slots in which it has an intent */
    public record Group(Version id, List<List<Integer>> batches) {}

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
    private boolean hasLookedForGroup;

    public TransactionLog(
            RoleTable roles, Rows rows, WritePath writes, DurableWrites durableWrites) {
        this.roles = roles;
        this.rows = rows;
        this.writes = writes;
        this.durableWrites = durableWrites;
    }

    /** Returns null unless this node is the manager. */
    public @Nullable PrimaryRole role() {
        PrimaryRole role = roles.of(Slots.TRANSACTION_LOG);
        if (role != null && role.term() != term) {
            term = role.term();
            lastNumber = 0;
            open = null;
            recovered = null;
            isRecoveredOnDisk = false;
            hasLookedForGroup = false;
        }
        return role;
    }

    /** Whether a batch could commit now. Otherwise it would only keep its slots locked. */
    public boolean isWritable(long now, PrimaryRole role) {
        return role.serves() && !role.holdsRequests() && writes.admission.canReplicate(now, role);
    }

    /** Whether a long operation runs in the log's database. A decision would restart it. */
    public boolean isBusy() {
        return writes.isBusy(Slots.TRANSACTION_LOG);
    }

    public Version openBatch() {
        Version batch = new Version(term, ++lastNumber);
        open = batch;
        return batch;
    }

    /** Commits the open batch, once the result is durable. */
    public DurableWrites.Wait decide(
            PrimaryRole role, Version batch, List<Integer> slots, boolean inSharedRow) {
        SlotChanges changes = new SlotChanges();
        if (inSharedRow) {
            put(changes, SHARED_KEY, sharedRowWith(new BatchSlots(batch, slots)));
        } else {
            byte[] name = WireFields.encode(out -> WireFields.writeVersion(batch, out));
            slots.forEach(slot -> put(changes, keyOf(slot), name));
        }
        writes.internal.write(role, changes);
        return durableWrites.await(role);
    }

    /** Commits the first batches of the open group, and aborts the others, once the result is durable. */
    public DurableWrites.Wait decideGroup(PrimaryRole role, Group group, int committed) {
        SlotChanges changes = new SlotChanges();
        Set<Integer> slots = new LinkedHashSet<>();
        group.batches.subList(0, committed).forEach(slots::addAll);
        byte[] decision = WireFields.encode(out -> {
            WireFields.writeVersion(group.id, out);
            out.writeShort(committed);
        });
        slots.forEach(slot -> put(changes, keyOf(slot), decision));
        for (int i = 0; i < group.batches.size(); i++) {
            put(changes, keyOf(FIRST_GROUP_ROW + i), null);
        }
        writes.internal.write(role, changes);
        return durableWrites.await(role);
    }

    /** Opens the group that an earlier term has left undecided, if any. Call it once the role serves, before any other batch. */
    public @Nullable Group reopenGroup() {
        if (hasLookedForGroup) {
            return null;
        }
        hasLookedForGroup = true;
        List<List<Integer>> batches = new ArrayList<>();
        for (ByteBuf row = read(keyOf(FIRST_GROUP_ROW));
                row != null;
                row = read(keyOf(FIRST_GROUP_ROW + batches.size()))) {
            BatchSlots batch = BatchSlots.read(row);
            open = batch.batch;
            batches.add(batch.slots);
        }
        return open == null ? null : new Group(open, batches);
    }

    /** @param content null to delete the row */
    private static void put(SlotChanges changes, Key key, byte @Nullable [] content) {
        PageWrite.of(key, null, content).addTo(Slots.TRANSACTION_LOG, changes.rows());
    }

    private @Nullable ByteBuf read(Key key) {
        Row row = rows.peek(key);
        return row == null || !row.isPage() ? null : Unpooled.wrappedBuffer(row.value());
    }

    private byte[] sharedRowWith(BatchSlots newest) {
        Set<Integer> replaced = new LinkedHashSet<>(newest.slots);
        List<BatchSlots> all = sharedDecisions();
        all.forEach(older -> older.slots.removeAll(replaced));
        all.removeIf(older -> older.slots.isEmpty());
        all.add(newest);
        return WireFields.encode(
                out -> WireFields.writeList(out, all, decision -> decision.write(out)));
    }

    private List<BatchSlots> sharedDecisions() {
        ByteBuf in = read(SHARED_KEY);
        return in == null ? new ArrayList<>() : WireFields.readList(in, () -> BatchSlots.read(in));
    }

    /** Call this method once the open batch is durably committed, or will never be. */
    public void closeBatch() {
        open = null;
    }

    private static Key keyOf(int slot) {
        return new Key(Slots.TRANSACTION_LOG, PageKeys.decision(slot));
    }

    /** Replies to {@code Step.OUTCOME}. Only the log ends an intent, and never a timeout (rule X5). */
    Reply outcome(Version batch, List<Integer> slots) {
        PrimaryRole role = role();
        if (role == null || !role.serves() || batch.term() > term) {
            return Reply.error(ErrorCode.UNAVAILABLE, "this node is not the transaction manager");
        }
        if (!hasLookedForGroup
                || batch.equals(open)
                || batch.term() < term && !isRecoveredOnDisk(role)) {
            return Reply.ok();
        }
        boolean isShared =
                sharedDecisions().stream().anyMatch(decision -> decision.batch.equals(batch));
        List<Integer> committed = new ArrayList<>();
        int batches = 0;
        for (int slot : slots) {
            ByteBuf decision = isShared ? null : read(keyOf(slot));
            if (isShared || decision != null && batch.equals(WireFields.readVersion(decision))) {
                committed.add(slot);
                batches = decision != null && decision.isReadable() ? decision.readShort() : 0;
            }
        }
        return Reply.ok()
                .with(TERM, term)
                .with(BATCHES, batches)
                .withBlock(TransactionFields.encodeSlots(committed));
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
