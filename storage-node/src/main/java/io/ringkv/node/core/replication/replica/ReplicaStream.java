package io.ringkv.node.core.replication.replica;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.Network;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.AppliedRecord;
import io.ringkv.node.core.storage.slot.GroupState;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.node.core.storage.transfer.StagedTransfers;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.node.core.storage.transfer.TransferInstaller;
import io.ringkv.node.core.storage.transfer.TransferWriter;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.ConsistencyGroup;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The receiving end of a primary's replication stream. It applies records in order, reading old rows only for
 * deltas, and acknowledges them cumulatively once they are durable here. A slot that is not in sync in the record's
 * term is refused individually. The refusal comes before the acknowledgement that covers its position (rule W0).
 */
public final class ReplicaStream implements StatsSource {
    private static final int SMALL_INTENT_BYTES = 4 << 10;
    private static final int PREFETCHED_RECORDS = 32;

    private static final Reply TEXT_RECORDS_UNSUPPORTED = Reply.error(
            ErrorCode.UNSUPPORTED,
            "this build does not support records in text form; a stream carries them in blocks: REPLICATE --pos= --count= --length=");

    private final SlotTable slots;
    private final Rows rows;
    private final TransferWriter writer;
    private final StagedTransfers staged;
    private final TransferInstaller installer;
    private final ReplyCache replyCache;
    private final Fence fence;
    private final GroupReplica group;
    private final DurableEffects durableEffects;
    private final StoreCapacity capacity;
    private final Network network;
    private final Rules rules;
    private final Key[] bases = new Key[PREFETCHED_RECORDS];
    private long applied;
    private long refused;

    /** Keeps the JIT compiler from eliminating the prefetch reads. */
    @SuppressWarnings("UnusedVariable")
    private long prefetchSink;

    public ReplicaStream(
            SlotTable slots,
            Rows rows,
            TransferWriter writer,
            StagedTransfers staged,
            TransferInstaller installer,
            ReplyCache replyCache,
            Fence fence,
            GroupReplica group,
            DurableEffects durableEffects,
            StoreCapacity capacity,
            Network network,
            Rules rules) {
        this.slots = slots;
        this.rows = rows;
        this.writer = writer;
        this.staged = staged;
        this.installer = installer;
        this.replyCache = replyCache;
        this.fence = fence;
        this.group = group;
        this.durableEffects = durableEffects;
        this.capacity = capacity;
        this.network = network;
        this.rules = rules;
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("records-applied", applied))
                .withItem(StatsSource.count("records-refused", refused))
                .withItem(StatsSource.count("leftovers-dropped", writer.orphanRowsDropped()));
    }

    /** Handles {@code REPLICATE}. */
    void replicate(InboundPeer from, long sequence, Request request) {
        if (request.has(Option.SLOT)) {
            network.sendReply(from.connection(), sequence, TEXT_RECORDS_UNSUPPORTED);
            return;
        }
        if (refuseIfOutOfOrder(from, sequence, request)) {
            return;
        }
        List<Item> refusals = new ArrayList<>(0);
        ReplicatedRecord.Reader reader = new ReplicatedRecord.Reader(request.requiredValue());
        Version before = group.state().position();
        long start = from.nextPosition();
        // The decoded records of a long message would have left the CPU cache before they are
        // applied.
        while (reader.hasNext()) {
            receive(from, reader.nextOperations(PREFETCHED_RECORDS), refusals);
        }
        if (from.nextPosition() - start != request.longOption(Option.COUNT, -1)) {
            throw new IllegalArgumentException(
                    "the number of records in a REPLICATE message does not match its --count");
        }
        group.state().recent().add(before, group.state().position(), request.requiredValue());
        acknowledge(from, sequence, refusals);
    }

    private void receive(InboundPeer from, List<ReplicatedRecord> records, List<Item> refusals) {
        prefetch(records);
        for (int i = 0; i < records.size(); ) {
            ReplicatedRecord first = records.get(i);
            int end = rules.isEnabled(Rule.G1) ? endOfOperation(records, i) : i + 1;
            if (!tryApply(from, resolveAll(records, i, end))) {
                group.refused(from, first.slot(), first.term());
                refusals.add(refuse(first.slot(), first.term(), from.nextPosition() + i));
            }
            i = end;
        }
        from.advance(records.size());
    }

    /**
     * Applies records of the consistency group that an earlier primary has sent to another replica, as far as they continue
     * this one. That primary gets no acknowledgement, so no promise is broken.
     */
    public void replay(Version before, byte[] block) {
        GroupState state = group.state();
        if (!group.isCompleteIn(Slots.TRANSACTION_LOG) || !state.position().equals(before)) {
            return;
        }
        List<ReplicatedRecord> records = ReplicatedRecord.decodeAll(block);
        for (int i = 0; i < records.size(); ) {
            Resolved operation = resolveAll(records, i, endOfOperation(records, i));
            if (operation == null
                    || !continuesSlots(operation)
                    || !capacity.hasSpaceFor(operation.bytes)) {
                break;
            }
            applyAll(operation, true);
            i += operation.records.length;
        }
        state.recent().add(before, state.position(), block);
    }

    /** A restart or a term bump may have changed the positions of the slots. */
    private boolean continuesSlots(Resolved operation) {
        Set<Slot> seen = new LinkedHashSet<>();
        for (ReplicatedRecord record : operation.records) {
            Slot slot = slots.get(record.slot());
            if (seen.add(slot) && (slot.transferTerm() != 0 || !isNext(slot, record))) {
                return false;
            }
        }
        return true;
    }

    /** In this short loop the cache misses of many slots overlap. */
    private void prefetch(List<ReplicatedRecord> records) {
        for (int i = 0; i < records.size(); i++) {
            prefetchSink +=
                    slots.get(records.get(i).slot()).prefetch(!records.get(i).replacesLive());
        }
    }

    /** Returns the index after the records of the operation that starts at this index. */
    private static int endOfOperation(List<ReplicatedRecord> records, int first) {
        int last = first;
        while (records.get(last).joined()) {
            last++;
        }
        return last + 1;
    }

    /** Applies all records of one operation, or none. That is decided before the first one is applied (rule G1). */
    private boolean tryApply(InboundPeer from, @Nullable Resolved operation) {
        if (operation == null) {
            return false;
        }
        int slot = operation.records[0].slot();
        if (!group.accepts(slot, operation.spansSlots)
                || !accepts(from, operation.records[0], operation.bytes)) {
            return false;
        }
        boolean isInOrder = group.follows(slot);
        if (!isInOrder) {
            group.changing(slot);
        }
        applyAll(operation, isInOrder);
        return true;
    }

    /** @param bytes the space that the operation needs */
    private record Resolved(
            ReplicatedRecord[] records,
            Key[] keys,
            long bytes,
            boolean hasDeltas,
            boolean spansSlots) {}

    private @Nullable Resolved resolveAll(List<ReplicatedRecord> received, int start, int end) {
        ReplicatedRecord[] records = new ReplicatedRecord[end - start];
        Key[] keys = new Key[records.length];
        for (int i = 0; i < records.length; i++) {
            records[i] = received.get(start + i);
            keys[i] = new Key(records[i].slot(), records[i].key());
        }
        long bytes = 0;
        boolean hasDeltas = false;
        boolean spansSlots = false;
        for (int i = 0; i < records.length; i++) {
            if (i % PREFETCHED_RECORDS == 0) {
                prefetchBases(records, keys, i);
            }
            hasDeltas |= records[i].delta() != null;
            ReplicatedRecord record = resolve(records[i], keys[i]);
            if (record == null) {
                return null;
            }
            records[i] = record;
            bytes += permanentBytes(record);
            spansSlots |= record.slot() != records[0].slot();
            if (i > 0 && !canFollow(records[i - 1], record)) {
                throw new IllegalArgumentException(
                        "the records of one operation are not consecutive");
            }
        }
        return new Resolved(records, keys, bytes, hasDeltas, spansSlots);
    }

    /** Prefetches the rows to which the next deltas apply. */
    private void prefetchBases(ReplicatedRecord[] records, Key[] keys, int from) {
        int count = 0;
        for (int i = from; i < Math.min(keys.length, from + PREFETCHED_RECORDS); i++) {
            if (records[i].delta() != null) {
                bases[count++] = keys[i];
                prefetchSink += rows.prefetchDeltas(keys[i]);
            }
        }
        rows.prefetch(bases, count);
        for (int i = 0; i < count; i++) {
            prefetchSink += rows.prefetchNewestDelta(bases[i]);
        }
    }

    private void applyAll(Resolved operation, boolean advancesGroup) {
        for (int i = 0; i < operation.records.length; i++) {
            if (i % PREFETCHED_RECORDS == 0 && operation.records.length > 4 * PREFETCHED_RECORDS) {
                // The rows of a long operation have displaced what was loaded to resolve it.
                prefetchBases(operation.records, operation.keys, i);
            }
            apply(operation.records[i], operation.keys[i]);
        }
        if (advancesGroup) {
            group.state().advance(operation.records.length);
        }
        applied += operation.records.length;
        if (operation.hasDeltas) {
            // The size of the message does not bound the rows that its deltas produce.
            rows.flushIfLarge();
        }
    }

    private static boolean canFollow(ReplicatedRecord previous, ReplicatedRecord record) {
        return record.term() == previous.term()
                && (record.slot() == previous.slot()
                        ? record.row().sequence() == previous.row().sequence() + 1
                        : ConsistencyGroup.SLOTS.contains(record.slot()));
    }

    /** Returns the record with its row; null if this replica lacks the row that its delta applies to. */
    private @Nullable ReplicatedRecord resolve(ReplicatedRecord record, Key key) {
        if (record.delta() == null) {
            return record;
        }
        ByteBuffer base = rows.findBase(key);
        return base == null ? null : record.resolve(base);
    }

    private void apply(ReplicatedRecord record, Key key) {
        Slot slot = slots.get(record.slot());
        boolean isStaged =
                (slot.transferTerm() != 0 || slot.isInstalling()) && staged.add(slot, record);
        if (!isStaged && !slot.awaitsTransfer(record.key())) {
            AppliedRecord.apply(rows, slot, key, record, false);
            replyCache.addReplicated(record.slot(), record.replies());
        }
    }

    /** Deletes count as 0 bytes, since a purge removes their tombstones. */
    private int permanentBytes(ReplicatedRecord record) {
        Row row = record.row();
        if (PageKeys.isGroupIntent(record.key())) {
            // A refusal would leave the group undecided. Our acknowledgement stops further groups.
            return 0;
        }
        if (PageKeys.isDecision(record.key())
                || PageKeys.isIntent(record.key()) && row.length() <= SMALL_INTENT_BYTES) {
            // A full replica must still take part in a transaction that only reads or deletes its
            // keys.
            return 0;
        }
        if (row.holdsCollection() || row.isPage()) {
            // A full replica must still accept a command that shrinks or deletes a collection.
            return PageKeys.isGarbageList(record.key())
                    ? 0
                    : Math.max(0, row.length() - record.replacedBytes());
        }
        StoredRequestId id = record.storedId();
        if (row.isNote()
                && id != null
                && id.bytes() <= SMALL_INTENT_BYTES
                && group.contains(record.slot())) {
            // Refusing the reply to a delete or a pop would stop all slots of the consistency
            // group.
            return 0;
        }
        boolean storesResult = row.isNote() && id != null && id.result() != RequestResult.DELETED;
        return row.isPut() || storesResult ? record.key().length + row.bytes().length : 0;
    }

    /** @param bytes the space needed by the operation that starts with this record */
    private boolean accepts(InboundPeer from, ReplicatedRecord record, long bytes) {
        if (!fence.isCurrent(from, record.slot(), record.term())) {
            return false;
        }
        Slot slot = slots.get(record.slot());
        if (bytes > 0 && !admits(slot, bytes)) {
            return false;
        }
        if (slot.isInstalling()) {
            return staged.isContinuedBy(record);
        }
        if (!rules.isEnabled(Rule.W0)
                || !rules.isEnabled(Rule.E4) && record.term() < slot.syncedTerm()) {
            return true;
        }
        if (slot.transferTerm() == record.term()) {
            return true;
        }
        return isNext(slot, record);
    }

    private static boolean isNext(Slot slot, ReplicatedRecord record) {
        return slot.syncedTerm() == record.term()
                && !slot.transferring()
                && record.row().sequence() == slot.position() + 1;
    }

    private boolean admits(Slot slot, long bytes) {
        boolean hasSpace = capacity.hasSpaceFor(bytes)
                || group.follows(slot.number()) && capacity.tryTakeLastSpace(bytes);
        if (!hasSpace) {
            slot.markWritesRefused();
        }
        return hasSpace;
    }

    /** Handles {@code SYNC_SLOT}: a term bump for many slots whose content matches, or one chunk of a slot transfer. */
    void sync(InboundPeer from, long sequence, Request request) {
        if (refuseIfOutOfOrder(from, sequence, request)) {
            return;
        }
        List<Item> refusals = new ArrayList<>(0);
        long position = from.nextPosition();
        byte[] block = request.requiredValue();
        if (!request.has(Option.SLOT)) {
            for (SlotReport bumped : SlotReport.decode(block)) {
                if (!bumpTerm(from, bumped)) {
                    refusals.add(refuse(bumped.slot(), bumped.syncedTerm(), position));
                }
            }
        } else {
            int slot = (int) request.longOption(Option.SLOT, -1);
            long term = request.longOption(Option.TERM, 0);
            if (!fence.isCurrent(from, slot, term)
                    || !admits(slots.get(slot), block.length)
                    || !applyChunk(
                            slots.get(slot),
                            term,
                            TransferChunk.decode(block),
                            request.option(Option.MODE))) {
                refusals.add(refuse(slot, term, position));
            }
        }
        from.advance(1);
        acknowledge(from, sequence, refusals);
    }

    private boolean bumpTerm(InboundPeer from, SlotReport bumped) {
        Slot slot = slots.get(bumped.slot());
        if (!fence.isCurrent(from, bumped.slot(), bumped.syncedTerm())
                || slot.transferring()
                || slot.digest() != bumped.digest()
                || slot.syncedTerm() > bumped.syncedTerm()) {
            return false;
        }
        group.bumping(bumped);
        markSynced(slot, bumped.syncedTerm(), bumped.position());
        return true;
    }

    private boolean applyChunk(Slot slot, long term, TransferChunk chunk, @Nullable String mode) {
        if (slot.syncedTerm() > term || slot.isInstalling() || writer.recounts().isRunning(slot)) {
            return false;
        }
        group.changing(slot.number());
        boolean isContinued = StagedTransfers.MODE.equals(mode);
        if (isContinued || !chunk.first() && staged.awaitsChunks(slot)) {
            return stage(slot, term, chunk, isContinued);
        }
        if (chunk.first()) {
            staged.discard(slot);
        } else if (slot.transferTerm() != term || !slot.isTransferredThrough(chunk.after())) {
            return false;
        }
        if (!writer.fitsInTurn(slot, chunk)) {
            // The stream cannot wait for many turns, so the rest of the transfer is staged.
            return staged.begin(slot, term, chunk.after()) && stage(slot, term, chunk, false);
        }
        if (!writer.apply(slot, term, chunk)) {
            return false;
        }
        if (chunk.last()) {
            markSynced(slot, term, chunk.position());
        }
        return true;
    }

    /**
     * Refuses the last chunk unless the transfer is continued, because the primary would otherwise count this replica.
     * In both cases the primary queries the slot, and gets no report until the transfer has replaced its content.
     */
    private boolean stage(Slot slot, long term, TransferChunk chunk, boolean isContinued) {
        boolean accepted = staged.add(slot, term, chunk, isContinued);
        if (accepted && chunk.last()) {
            installer.begin(slot, digestMatches -> {});
        }
        return accepted && (isContinued || !chunk.last());
    }

    private void markSynced(Slot slot, long term, long position) {
        slot.markSynced(term, position);
        rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
    }

    private Item refuse(int slot, long term, long position) {
        refused++;
        if (slots.get(slot).transferTerm() == term) {
            slots.get(slot).abortTransfer();
        }
        return Item.of("REFUSED").with("slot", slot).with("pos", position);
    }

    private boolean refuseIfOutOfOrder(InboundPeer from, long sequence, Request request) {
        if (!from.superseded() && request.longOption(Option.POS, -1) == from.nextPosition()) {
            return false;
        }
        network.sendReply(
                from.connection(),
                sequence,
                Reply.error(
                        ErrorCode.STALE_EPOCH,
                        "this is not the next message of the stream; open a new connection"));
        network.close(from.connection());
        return true;
    }

    private void acknowledge(InboundPeer from, long sequence, List<Item> refusals) {
        long position = from.nextPosition();
        durableEffects.afterTurn(() -> {
            Reply reply = capacity.withOverLimit(Reply.ok().with("pos", position));
            network.sendReply(from.connection(), sequence, reply.withItems(refusals));
        });
    }
}
