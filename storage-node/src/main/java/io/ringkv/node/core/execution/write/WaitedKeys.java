package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.script.StoppedException;

/**
 * The keys that a blocked client waits for, as their primary sees them within one turn. Reading those of further slots throws
 * {@link StoppedException} if one is busy, or if it takes too long.
 */
public final class WaitedKeys {
    private final Committer committer;
    private final PrimaryStore store;
    private final Keyspace keys;

    WaitedKeys(Committer committer, PrimaryStore store) {
        this.committer = committer;
        this.store = store;
        this.keys = new Keyspace(store);
    }

    public Keyspace keys() {
        return keys;
    }

    /** Replies once all that has been read is committed and confirmed. */
    public void reply(Operation attempt, PrimaryRole role, Reply reply) {
        committer.commitRead(attempt, role, new Decision(store, reply), reply);
    }
}
