package io.ringkv.simulation.check;

import io.ringkv.protocol.record.Version;

import java.util.HashMap;
import java.util.Map;

/**
 * A read that starts after a write was acknowledged returns that version or a newer one. It may find the key absent
 * only if there ever was a newer delete.
 */
final class NoAcknowledgedWriteLost extends Invariant {
    private final Map<String, Version> newestTombstone = new HashMap<>();

    @Override
    void stored(StoredRow stored) {
        if (stored.row().isTombstone()) {
            newestTombstone.merge(stored.name(), stored.row().version(), Invariant::newer);
        }
    }

    @Override
    void replied(CompletedRequest completed) {
        AcknowledgedWrites.Write before = completed.lastAcknowledged();
        if (before == null || before.isDelete()) {
            return;
        }
        Version version = completed.isConfirmedAbsence()
                ? newestTombstone.getOrDefault(completed.key(), Version.NONE)
                : completed.isConfirmedValue() ? completed.version() : null;
        if (version != null && version.compareTo(before.version()) < 0) {
            throw broken(completed.node() + " answered " + completed.key() + " with "
                    + completed.reply().status() + " of version "
                    + version + " after " + before.version() + " was acknowledged");
        }
    }
}
