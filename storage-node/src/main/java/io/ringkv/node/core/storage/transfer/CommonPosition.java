package io.ringkv.node.core.storage.transfer;

import io.ringkv.protocol.record.Version;

/**
 * A log position that both the sender and the receiver of a transfer have passed.
 *
 * @param isScannable whether each key that the sender has changed since then still has a newer row. That is not certain
 *     after a purge, or if the sender's own writes may have been discarded; then only the log tail knows these keys
 */
public record CommonPosition(Version version, boolean isScannable) {
    public SyncedRange wholeSlot() {
        return new SyncedRange(null, version);
    }
}
