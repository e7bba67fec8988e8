package io.ringkv.node.shared;

import io.ringkv.protocol.access.BackupDestination;
import io.ringkv.protocol.memory.MemoryBudget;

import java.util.List;

/** What the shards of one process share. */
public record SharedState(
        SharedSubscriptions subscriptions,
        SharedEpoch epoch,
        SharedStoreBytes storeBytes,
        List<BackupDestination> backupDestinations) {
    public SharedState(MemoryBudget memory) {
        this(memory, List.of());
    }

    /** @param backupDestinations where the process may write backups */
    public SharedState(MemoryBudget memory, List<BackupDestination> backupDestinations) {
        this(
                new SharedSubscriptions(memory),
                new SharedEpoch(),
                new SharedStoreBytes(),
                backupDestinations);
    }
}
