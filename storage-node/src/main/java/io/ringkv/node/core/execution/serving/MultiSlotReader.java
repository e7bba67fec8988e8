package io.ringkv.node.core.execution.serving;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.read.KeyPrefetch;
import io.ringkv.node.core.execution.read.KeyPrefetch.Use;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.execution.write.CommandRunner;
import io.ringkv.node.core.execution.write.LoadMeter;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.RunAction;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

    private final DurableView views;

    private final KeyPrefetch prefetch;

    private final PrimaryExecutor executor;
    private final CommandRunner commands;
    private final ReadConfirmation confirmation;
    private final OperationReplies replies;
    private final LoadMeter load;

    MultiSlotReader(
            DurableView views,
            LocalSlots storage,
            PrimaryExecutor executor,
            ReadConfirmation confirmation,
            OperationReplies replies,
            WritePath writes) {
        this.views = views;

        this.commands = writes.commands;
        this.prefetch = new KeyPrefetch(storage);

        this.executor = executor;
        this.confirmation = confirmation;
        this.replies = replies;
        this.load = writes.load;
    }

    /** Returns the commit that a reply names for one of its keys, counted from the last one. */
    static Version lastCommitIn(byte[] block, int index) {
        int at = block.length - (index + 1) * COMMIT_BYTES;
        return new Version(Bytes.getLong(block, at), Bytes.getLong(block, at + Long.BYTES));
    }

    void read(long now, Operation whole, Args part, boolean withCommits, Consumer<Reply> onReply) {
        // A run of one command may use several slots, and stops once its output is too long to gain
        // from a batch.
        RunAction run =
                new RunAction(List.of(new CommandAction(part, whole.command().resp3())), 0);
        Operation read = whole.part(run.toRequest().with(whole.request().origin()), null, null);
        for (Key key : read.keys()) {
            prefetch.add(key, Use.READ);
        }
        prefetch.run();
        List<PrimaryRole> serving = new ArrayList<>(part.keys().size());
        for (int i = 0; i < run.keyCount(); i++) {
            PrimaryRole role = executor.roleIfOpen(
                    i < read.keys().length
                            ? read.keys()[i].slot()
                            : Slots.of(0, run.keys().get(i)));
            if (role == null) {
                onReply.accept(Reply.conflict());
                return;
            }
            serving.add(role);
        }
        // The sender's epoch confirms only what held before the read. A transaction may since have
        // committed in a new term of one slot, and the old term of another. Only its commits would
        // show that.
        MultiSlotConfirmation confirmed = new MultiSlotConfirmation(
                views, confirmation, whole, withCommits && whole.isConfirmedBySender());
        Reply values = commands.readSlots(now, read, serving.get(0), confirmed::await);
        if (values == null) {
            onReply.accept(Reply.conflict());
            return;
        }
        load.countRequests(read.slot(), serving.size());
        serving.forEach(role -> confirmed.await(role, 0));
        replyWhen(confirmed, withCommits ? withCommits(values, serving) : values, onReply);
    }

    private static Reply withCommits(Reply values, List<PrimaryRole> roles) {
        byte[] output = Objects.requireNonNull(values.block());
        ByteBuffer block =
                ByteBuffer.allocate(output.length + roles.size() * COMMIT_BYTES).put(output);
        roles.forEach(
                role -> block.putLong(role.term()).putLong(role.lastCommit().sequence()));
        return values.withBlock(block.array());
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
}
