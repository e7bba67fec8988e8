package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.service.scan.KeySetCheck;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.script.StoppedException;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the keys that a run has listed or counted valid until its end. Any slot could get a key, but locking them all takes
 * tens of milliseconds. So the first run only checks that no key was added or removed, and the next one locks.
 */
final class ListedDatabases {
    private final TransactionRun run;

    /** For each database that is not locked, the state of its keys before the first listing. */
    private final Map<Integer, String> stamps = new LinkedHashMap<>(0);

    private final BitSet locked = new BitSet(0);
    private final Set<LockedSlot> lockedSlots = new LinkedHashSet<>(0);

    ListedDatabases(TransactionRun run) {
        this.run = run;
    }

    Set<LockedSlot> lockedSlots() {
        return lockedSlots;
    }

    /** Call this method before each listing or count. It may throw {@link StoppedException}. */
    void add(int database) {
        if (!run.transaction.locksAllSlots) {
            stamps.computeIfAbsent(database, this::stampOf);
        } else if (!locked.get(database)) {
            locked.set(database);
            lock(database);
        }
    }

    private void lock(int database) {
        // A run on the event loop stops here, before it has asked for thousands of locks.
        run.fetchAll();
        lockedSlots.addAll(run.slots.ofDatabase(database));
        lockedSlots.forEach(run.slots::wantLock);
        run.fetchAll();
        if (lockedSlots.stream().anyMatch(slot -> slot.isUnavailable)) {
            throw new StoppedException();
        }
    }

    private String stampOf(int database) {
        Reply count = KeyListing.ask(
                run,
                database,
                ScanRequest.of(Verb.COUNT, ScanRequest.Output.PLAIN).with(ScanRequest.Mode.ATOMIC));
        String stamp = count.field(KeySetCheck.STAMP_FIELD);
        if (stamp == null) {
            throw run.restartWithAllLocks();
        }
        return stamp;
    }

    /** Call this method once the run has all its other locks. Throws {@link StoppedException} if it must be repeated. */
    void requireUnchanged() {
        stamps.forEach((database, stamp) -> {
            if (!stamp.equals(stampOf(database))) {
                throw run.restartWithAllLocks();
            }
        });
    }
}
