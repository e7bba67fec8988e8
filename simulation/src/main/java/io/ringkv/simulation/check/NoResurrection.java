package io.ringkv.simulation.check;

import io.ringkv.protocol.record.Version;

/** A deleted value does not come back. A later read returns only a value that was written after the delete. */
final class NoResurrection extends Invariant {
    @Override
    void replied(CompletedRequest completed) {
        AcknowledgedWrites.Write before = completed.lastAcknowledged();
        Version version = completed.version();
        if (!completed.isConfirmedValue() || before == null || !before.isDelete()) {
            return;
        }
        if (version != null && version.compareTo(before.version()) < 0) {
            throw broken(completed.node() + " answered " + completed.key() + " with version "
                    + version + ", which was deleted in " + before.version());
        }
    }
}
