package io.ringkv.node.core.service.transaction.participant;

import io.ringkv.model.record.PageKeys;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.transaction.wire.BatchOutcome;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/** A batch's lock on one slot of this node. Without an intent it only spares the batch a retry, and may be dropped. */
public final class SlotLock {
    public final PrimaryRole role;
    final Version batch;
    public final long since;
    int intents;

    /** The {@code Intent.number} of the last intent. */
    int lastNumber;

    /** Set while the intent waits for its turn to be replaced. */
    @Nullable
    BatchOutcome outcome;

    /** When the manager last showed that it works on the batch. */
    long confirmedAt;

    SlotLock(PrimaryRole role, Version batch, long now) {
        this.role = role;
        this.batch = batch;
        this.since = now;
        this.confirmedAt = now;
    }

    public boolean hasIntent() {
        return intents > 0;
    }

    /** A later batch may take the lock, unless it has an intent. */
    boolean admits(Version other) {
        return !hasIntent() && batch.compareTo(other) <= 0;
    }

    Key intentKey(int index) {
        int slot = role.slotNumber();
        return new Key(
                slot, lastNumber == 0 ? PageKeys.intent(slot) : PageKeys.groupIntent(slot, index));
    }
}
