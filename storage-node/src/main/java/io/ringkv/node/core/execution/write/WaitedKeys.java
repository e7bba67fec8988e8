package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.script.StoppedException;

import java.util.List;

/**
 * The keys that a blocked client waits for, as their primary sees them within one turn. Reading those of further slots throws
 * {@link StoppedException} if one is busy, or if it takes too long.
 */
public final class WaitedKeys {
    private final Committer committer;
    private final OperationRows rows;
    private final List<SlotBuffer> others;
    private final Keyspace keys;

    /** @param others grows as the store is read */
    WaitedKeys(
            Committer committer,
            OperationRows rows,
            List<SlotBuffer> others,
            OperationStore store) {
        this.committer = committer;
        this.rows = rows;
        this.others = others;
        this.keys = new Keyspace(store);
    }

    public Keyspace keys() {
        return keys;
    }

    /** Replies once all that has been read is committed and confirmed. */
    public void reply(Operation attempt, PrimaryRole role, Reply reply) {
        committer.commitRead(
                attempt,
                role,
                new CommandEvaluator.Decision(rows, reply, List.of(), null, others),
                reply);
    }
}
