package io.ringkv.node.shared;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.settings.BackupDestination;
import io.ringkv.redis.state.SnapshotSaves;

import java.util.List;

/** What the shards of one process share. */
public record SharedState(
        SharedSubscriptions subscriptions,
        SharedEpoch epoch,
        SharedStoreBytes storeBytes,
        List<BackupDestination> backupDestinations,
        SnapshotSaves snapshotSaves) {
    public SharedState(MemoryBudget memory) {
        this(memory, List.of(), new SnapshotSaves());
    }

    /** @param backupDestinations where the process may write backups */
    public SharedState(
            MemoryBudget memory,
            List<BackupDestination> backupDestinations,
            SnapshotSaves snapshotSaves) {
        this(
                new SharedSubscriptions(memory),
                new SharedEpoch(),
                new SharedStoreBytes(),
                backupDestinations,
                snapshotSaves);
    }
}
