package io.ringkv.node.core.transaction;

import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/** A batch's lock on one slot of this node. Without an intent it only spares the batch a retry, and may be dropped. */
final class SlotLock {
    final PrimaryRole role;
    final Version batch;
    final long since;
    boolean hasIntent;

    /** Set while the intent waits for its turn to be replaced. */
    SlotLocks.@Nullable Outcome outcome;

    /** When the manager last showed that it works on the batch. */
    long confirmedAt;

    SlotLock(PrimaryRole role, Version batch, long now) {
        this.role = role;
        this.batch = batch;
        this.since = now;
        this.confirmedAt = now;
    }
}
