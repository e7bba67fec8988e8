package io.ringkv.simulation.check;

import io.ringkv.protocol.record.Version;

/** A deleted value does not come back. A later read returns only a value that was written after the delete. */
final class NoResurrection extends Invariant {
    @Override
    void replied(CompletedRequest answered) {
        AcknowledgedWrites.Write before = answered.lastAcknowledged();
        Version version = answered.version();
        if (!answered.isConfirmedValue() || before == null || !before.isDelete()) {
            return;
        }
        if (version != null && version.compareTo(before.version()) < 0) {
            throw broken(answered.node() + " answered " + answered.key() + " with version "
                    + version + ", which was deleted in " + before.version());
        }
    }
}
