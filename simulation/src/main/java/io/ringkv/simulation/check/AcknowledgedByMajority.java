package io.ringkv.simulation.check;

import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A write is acknowledged only once a majority of the replica set has it, or the whole replica set if the request asked
 * for that. The rows must have the requested durability (W2).
 */
final class AcknowledgedByMajority extends Invariant {
    private final boolean synced;
    /** The newest version of each key that each disk ever held. */
    private final Map<String, Map<Disk, Version>> held = new HashMap<>();

    private final Map<String, Version> newestTombstone = new HashMap<>();

    private final Map<String, Set<Disk>> disksWithRow = new HashMap<>();
    private final Map<String, Version> newestPurged = new HashMap<>();

    /** For the request id of a delete, the newest tombstone of its key that was purged when its last attempt arrived. */
    private final Map<String, Version> purgedBeforeAttempt = new HashMap<>();

    /** All replica sets so far, newest first, because a recent one has usually acknowledged the write. */
    private final Deque<View.AssignedSlots> replicaSets = new ArrayDeque<>();

    /** @param synced whether a row counts only once it is synced */
    AcknowledgedByMajority(boolean synced) {
        this.synced = synced;
    }

    @Override
    void stored(StoredRow stored) {
        String key = stored.name();
        Version version = stored.row().version();
        if (stored.synced() || !synced) {
            held.computeIfAbsent(key, any -> new HashMap<>())
                    .merge(stored.disk(), version, Invariant::newer);
        }
        if (!stored.synced()) {
            disksWithRow(key).add(stored.disk());
        }
        if (stored.row().isTombstone()) {
            newestTombstone.merge(key, version, Invariant::newer);
        }
    }

    private Set<Disk> disksWithRow(String key) {
        return disksWithRow.computeIfAbsent(key, any -> new HashSet<>());
    }

    @Override
    void removed(Disk disk, String key) {
        disksWithRow(key).remove(disk);
        Version tombstone = newestTombstone.get(key);
        if (tombstone != null && holds(tombstone, disk, held.getOrDefault(key, Map.of()))) {
            newestPurged.put(key, tombstone);
        }
    }

    @Override
    void requested(Request request) {
        String id = request.option(Option.REQUEST_ID);
        if (id != null && request.verb() == Verb.DELETE) {
            purgedBeforeAttempt.put(
                    id,
                    newestPurged.getOrDefault(
                            StoredRow.nameOf(request.slot(), request.key()), Version.NONE));
        }
    }

    @Override
    void assigned(View.AssignedSlots assignedSlots) {
        replicaSets.addFirst(assignedSlots);
    }

    /**
     * Checks which disks hold an acknowledged write. A disk with a newer version also counts for an overwritten one. A
     * retried request may get its reply in a later term, whose replica set recovered the write. A value that was
     * deleted since then need not be on all disks: a full store purges its tombstone while a replica is unavailable.
     * If a delete is retried after that, it is enough that this replica no longer has the key.
     */
    @Override
    void replied(CompletedRequest completed) {
        Version version = completed.version();
        Verb verb = completed.request().verb();
        boolean isWrite = verb.writes();
        String level = completed.request().option(Option.LEVEL);
        boolean needsQuorum = isWrite && !"one".equals(level);
        if (!needsQuorum || !completed.reply().isOk() || version == null) {
            return;
        }
        boolean isDeletedSince =
                newestTombstone.getOrDefault(completed.key(), Version.NONE).compareTo(version) > 0;
        boolean needsAllReplicas = "all".equals(level) && !isDeletedSince;
        Map<Disk, Version> holders = held.getOrDefault(completed.key(), Map.of());
        boolean isRetriedAfterPurge = version.equals(
                purgedBeforeAttempt.get(completed.request().option(Option.REQUEST_ID)));
        for (View.AssignedSlots assignedSlots : replicaSets) {
            boolean couldHaveAcknowledged = assignedSlots.assignment().term() >= version.term()
                    && assignedSlots.slots().contains(completed.slot());
            List<Disk> voters = assignedSlots.assignment().voters();
            boolean enough = needsAllReplicas
                    ? voters.stream()
                            .allMatch(voter -> holds(version, voter, holders)
                                    || isRetriedAfterPurge
                                            && !disksWithRow(completed.key()).contains(voter))
                    : Majority.of(voters, voter -> holds(version, voter, holders));
            if (couldHaveAcknowledged && enough) {
                return;
            }
        }
        throw broken(completed.node() + " acknowledged version " + version + " of "
                + completed.key() + ", while the disks held " + holders);
    }

    private static boolean holds(Version version, Disk voter, Map<Disk, Version> holders) {
        return holders.getOrDefault(voter, Version.NONE).compareTo(version) >= 0;
    }
}
