package io.ringkv.node.core.storage.transfer;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.storage.slot.LogTail;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/** Finds out from the log tail how a replica differs from this node. */
public final class Differences implements StatsSource {
    private final LogTail tail;
    private final MemoryAccount memory;
    private long lookups;
    private long misses;

    public Differences(LogTail tail, MemoryAccount memory) {
        this.tail = tail;
        this.memory = memory;
    }

    /** Returns what the slot had in common with a replica that stopped in an earlier term; null if that is unknown. */
    public @Nullable CommonPosition inEarlierTerm(Slot slot, Version reached) {
        Version last = reached.isNone() ? null : tail.lastPositionIn(slot, reached.term());
        return last == null
                ? null
                : new CommonPosition(last.compareTo(reached) < 0 ? last : reached, false);
    }

    /** The caller must close the result. */
    public ChangedKeys since(Slot slot, CommonPosition common) {
        lookups++;
        return new ChangedKeys(
                slot, common, tail, memory.reservation(Purpose.SCANS), () -> misses++);
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("log-tail-lookups", lookups))
                .withItem(StatsSource.count("log-tail-misses", misses));
    }
}
