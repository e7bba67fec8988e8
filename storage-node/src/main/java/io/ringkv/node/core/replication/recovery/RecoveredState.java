package io.ringkv.node.core.replication.recovery;

import io.ringkv.node.core.replication.primary.Promises;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Disk;

import org.jspecify.annotations.Nullable;

/**
 * The state with which a term starts. Of the promises with the highest synced term, it is the complete state of the
 * replica with the highest log position (rule T2).
 *
 * @param source the disk that has the state
 * @param report the report of that disk
 * @param conflicting if this node is the source, a disk at the same position but with another digest; null if there is
 *     none. One of the two disks has lost a row. An existing row wins over a missing one (rule B2), so this node
 *     fetches the rows that it lacks and keeps those that the other disk lacks
 * @param commonVersion this node's log position, if the source may have passed it; otherwise null. Only keys that have
 *     changed since are then fetched, which are usually few. This node's rows stay, even if the source has lost one of
 *     them. If the version is wrong, the digest shows it, and the next fetch takes the whole slot
 */
record RecoveredState(
        Disk source,
        SlotReport report,
        @Nullable Disk conflicting,
        @Nullable Version commonVersion) {
    /** @param byTerm false if rule T2 is switched off, so that only positions count */
    static RecoveredState among(Promises promises, Disk self, int slot, boolean byTerm) {
        SlotReport own = promises.of(self);
        Disk source = self;
        SlotReport best = own == null ? new SlotReport(slot, -1, -1, true, false, 0) : own;
        for (Promises.Promise promise : promises.all()) {
            if (isAhead(promise.report(), best, byTerm)) {
                source = promise.voter();
                best = promise.report();
            }
        }
        return source.equals(self)
                ? new RecoveredState(self, best, findConflicting(promises, best), null)
                : new RecoveredState(source, best, null, commonVersion(own, best));
    }

    /** Returns the state of a given replica, which may be behind this node in this slot (rule S5). */
    static RecoveredState of(Disk source, SlotReport report, Promises promises, Disk self) {
        SlotReport own = promises.of(self);
        if (source.equals(self)
                || own != null && !own.transferring() && own.reached().equals(report.reached())) {
            SlotReport local = own == null ? report : own;
            return new RecoveredState(self, local, findConflicting(promises, local), null);
        }
        boolean isBehind = own != null && isAhead(report, own, true);
        return new RecoveredState(
                source, report, null, isBehind ? commonVersion(own, report) : null);
    }

    private static boolean isAhead(SlotReport report, SlotReport best, boolean byTerm) {
        if (byTerm && report.syncedTerm() != best.syncedTerm()) {
            return report.syncedTerm() > best.syncedTerm();
        }
        // At equal positions, a complete slot wins over one with a partly applied transfer.
        return report.position() > best.position()
                || report.position() == best.position()
                        && best.transferring()
                        && !report.transferring();
    }

    private static @Nullable Disk findConflicting(Promises promises, SlotReport own) {
        for (Promises.Promise promise : promises.all()) {
            SlotReport report = promise.report();
            boolean samePosition =
                    report.syncedTerm() == own.syncedTerm() && report.position() == own.position();
            if (samePosition
                    && own.syncedTerm() > 0
                    && !own.transferring()
                    && !report.transferring()
                    && report.digest() != own.digest()) {
                return promise.voter();
            }
        }
        return null;
    }

    /** A source with a log tail checks a position of an earlier term itself, and sends all keys if it does not know it. */
    private static @Nullable Version commonVersion(@Nullable SlotReport own, SlotReport best) {
        if (own == null || own.transferring()) {
            return null;
        }
        boolean isUsable = own.syncedTerm() == best.syncedTerm() || own.syncedTerm() > 0;
        return isUsable ? new Version(own.syncedTerm(), own.position()) : null;
    }
}
