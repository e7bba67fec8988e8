package io.ringkv.node.core.execution.serving;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.read.KeyPrefetch;
import io.ringkv.node.core.execution.read.KeyPrefetch.Use;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.execution.write.LoadMeter;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Declaration;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Executes a {@linkplain CombinedAttempts combined attempt} on its primary. Each slot has its own log, and so gets its own
 * operation. Slots that have nothing to delete are only read, and share their read confirmations.
 */
final class MultiSlotWriter {
    private static final Reply NOTHING_DELETED =
            Reply.ok().withBlock(":0\r\n".getBytes(StandardCharsets.US_ASCII));
    private static final Reply RETURNED =
            Reply.error(ErrorCode.NOT_PRIMARY, "the view has changed; nothing was applied");

    private final DurableView views;
    private final LocalSlots storage;

    private final PrimaryExecutor executor;
    private final AttemptGate gate;
    private final ReadConfirmation confirmation;
    private final OperationReplies replies;
    private final LoadMeter load;
    private final KeyPrefetch prefetch;

    MultiSlotWriter(
            DurableView views,
            LocalSlots storage,
            PrimaryExecutor executor,
            AttemptGate gate,
            ReadConfirmation confirmation,
            OperationReplies replies,
            LoadMeter load) {
        this.views = views;
        this.storage = storage;

        this.executor = executor;
        this.gate = gate;
        this.confirmation = confirmation;
        this.replies = replies;
        this.load = load;
        this.prefetch = new KeyPrefetch(storage);
    }

    /**
     * @param route takes the operation of each slot
     * @param onReplies gets a reply for each slot; none if the attempt is malformed
     */
    void write(Operation attempt, Consumer<Operation> route, Consumer<List<Reply>> onReplies) {
        Args args = attempt.command().args();
        SplitCommand bySlot = new SplitCommand(args, SplitCommand.slotsOf(0, args));
        SplitWrite write =
                new SplitWrite(attempt, bySlot, new PartReplies(bySlot.size(), replies, onReplies));
        Forwarded header = Objects.requireNonNull(attempt.forwarded());
        if (header.terms().length != bySlot.size()) {
            onReplies.accept(List.of());
            return;
        }
        BitSet absent = args.command().merge() == Declaration.Merge.SUM
                ? replyForAbsentKeys(write, header)
                : new BitSet(0);
        for (int part = absent.nextClearBit(0);
                part < bySlot.size();
                part = absent.nextClearBit(part + 1)) {
            Forwarded ofSlot = header.ofSlot(part);
            Operation operation = write.operationOf(part, ofSlot);
            route.accept(
                    attempt.localSender() == null
                            ? operation
                            : operation.sentBy(
                                    new ReplyOrLoss(write.replies().receiver(part), RETURNED),
                                    ofSlot));
        }
    }

    /** Returns the parts of a delete that need no operation. */
    private BitSet replyForAbsentKeys(SplitWrite delete, Forwarded header) {
        Key[] keys = new Key[delete.bySlot().size()];
        for (int part = 0; part < keys.length; part++) {
            keys[part] = delete.firstKeyOf(part);
            prefetch.add(keys[part], Use.READ);
        }
        prefetch.run();
        MultiSlotConfirmation confirmed =
                new MultiSlotConfirmation(views, confirmation, delete.whole(), header.confirms());
        BitSet absent = new BitSet(keys.length);
        for (int part = 0; part < keys.length; part++) {
            int slot = delete.slotOf(part);
            Attempt attempt = Objects.requireNonNull(header.ofSlot(part).attempt());
            PrimaryRole role = executor.roleIfOpen(slot);
            if (role == null
                    || gate.mustReturn(delete.whole(), attempt, slot, role.term())
                    || delete.bySlot().keyCountOf(part) > 1) {
                continue;
            }
            Row row = storage.rows().find(keys[part], Rows.Need.METADATA);
            if (row == null || row.isTombstone()) {
                absent.set(part);
                load.countRequests(slot, 1);
                storage.cache().addUnlogged(attempt, slot, NOTHING_DELETED);
                confirmed.await(role, role.sequenceToAwait(row));
            }
        }
        confirmed.then(outcome -> {
            Reply reply = outcome.isOk() ? NOTHING_DELETED : outcome.isError() ? outcome : RETURNED;
            for (int part = absent.nextSetBit(0); part >= 0; part = absent.nextSetBit(part + 1)) {
                delete.replies().add(part, reply);
            }
        });
        return absent;
    }
}
