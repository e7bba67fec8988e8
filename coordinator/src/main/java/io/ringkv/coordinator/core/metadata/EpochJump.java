package io.ringkv.coordinator.core.metadata;

import java.util.ArrayList;
import java.util.List;

/**
 * Raises the epoch by a random number with the first change after each start. An old copy of the log may replace the
 * original, or a log may be rebuilt from views of nodes. Neither then issues an epoch or term that the original has
 * already issued (rule E1). The skipped epochs are recorded. A node that has seen one of them has seen changes that the
 * copy lacks, so the two reject each other.
 */
public final class EpochJump {
    private final long increment;
    private boolean done;

    /** @param increment 0 for no jump */
    public EpochJump(long increment) {
        this.increment = increment;
    }

    /** Adds the jump to the records. A log that this process has created needs none. */
    List<MetadataRecord> addTo(List<MetadataRecord> records) {
        if (done
                || increment == 0
                || !new LogEntry(0, records).changesView()
                || records.get(0) instanceof MetadataRecord.ClusterCreated) {
            return records;
        }
        List<MetadataRecord> withJump = new ArrayList<>(records);
        // A rebuilt view brings its own epoch, and the jump starts there.
        boolean rebuilds = records.get(0) instanceof MetadataRecord.ClusterRebuilt;
        withJump.add(rebuilds ? 1 : 0, new MetadataRecord.EpochJumped(increment));
        return withJump;
    }

    void committed(LogEntry entry) {
        done |= entry.records().stream()
                .anyMatch(record -> record instanceof MetadataRecord.EpochJumped
                        || record instanceof MetadataRecord.ClusterCreated);
    }
}
