package io.ringkv.coordinator.core.metadata;

import java.util.ArrayList;
import java.util.List;

/**
 * Raises the epoch by a random number with the first change after each start. An old copy of the log may replace the
 * original, or a log may be rebuilt from views of nodes. Neither then issues an epoch or term that the original has
 * already issued (rule E1). The skipped epochs are recorded. A node that has seen one of them has seen changes that the
 * copy lacks, so the two reject each other.
 */
public final class EpochLeap {
    private final long by;
    private boolean done;

    /** @param by 0 for no leap */
    public EpochLeap(long by) {
        this.by = by;
    }

    /** Adds the leap to the records. A log that this process has created needs none. */
    List<MetadataRecord> addTo(List<MetadataRecord> records) {
        boolean begins = records.get(0) instanceof MetadataRecord.ClusterCreated;
        if (done || by == 0 || begins || !new LogEntry(0, records).changesView()) {
            return records;
        }
        List<MetadataRecord> leaping = new ArrayList<>(records);
        // A rebuilt view brings its own epoch, and the leap starts there.
        boolean rebuilds = records.get(0) instanceof MetadataRecord.ClusterRebuilt;
        leaping.add(rebuilds ? 1 : 0, new MetadataRecord.EpochLeapt(by));
        return leaping;
    }

    void committed(LogEntry entry) {
        done |= entry.records().stream()
                .anyMatch(record -> record instanceof MetadataRecord.EpochLeapt
                        || record instanceof MetadataRecord.ClusterCreated);
    }
}
