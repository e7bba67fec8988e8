package io.ringkv.search.aggregate;

import io.ringkv.search.document.Budget;

/** Memory that is freed and used again. A budget takes nothing back, so only the peak is reserved. */
final class PeakMemory {
    private final Budget budget;
    private long usedBytes;
    private long peakBytes;

    PeakMemory(Budget budget) {
        this.budget = budget;
    }

    void add(long bytes) {
        usedBytes += bytes;
        if (usedBytes > peakBytes) {
            budget.reserve(usedBytes - peakBytes);
            peakBytes = usedBytes;
        }
    }

    void remove(long bytes) {
        usedBytes -= bytes;
    }

    void clear() {
        usedBytes = 0;
    }
}
