package io.ringkv.node.core.replication.recovery;

import io.ringkv.node.core.replication.primary.Promises;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;

/** What the replicas have reported about the consistency group in their promises, and which state follows from that. */
final class GroupPromises {
    private final Promises all = new Promises();
    private final Promises intact = new Promises();

    void add(Disk voter, SlotReport report) {
        all.add(voter, report);
        if (!report.suspect()) {
            intact.add(voter, report);
        }
    }

    void remove(Disk voter) {
        all.remove(voter);
        intact.remove(voter);
    }

    boolean areEnough(Assignment assignment, View view) {
        return intact.areEnough(assignment, view);
    }

    /** Whether every replica has promised whose disk still exists. */
    boolean areAll(Assignment assignment, View view) {
        return all.includeAll(assignment, voter -> view.holder(voter) != null);
    }

    /** Returns the highest position that may have been acknowledged; none if the group has never been active. */
    Version needed() {
        return intact.all().stream()
                .map(promise -> promise.report().reached())
                .max(Comparator.naturalOrder())
                .orElse(Version.NONE);
    }

    /**
     * Returns a complete replica that has this position; null if there is none. A suspect store may lack its newest writes, but
     * does have those that it reports.
     */
    Promises.@Nullable Promise sourceOf(Version position, Disk self) {
        return all.all().stream()
                .filter(promise -> !promise.report().transferring()
                        && promise.report().reached().compareTo(position) >= 0)
                .max(Comparator.comparing(
                                (Promises.Promise promise) -> !promise.report().suspect())
                        .thenComparing(promise -> promise.report().reached())
                        .thenComparing(promise -> promise.voter().equals(self)))
                .orElse(null);
    }
}
