package io.ringkv.node.core.storage.transfer;

import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * The key range at the start of a slot that a replica already has, up to some version. A slot transfer sends only newer
 * keys from this range, and all keys after it.
 *
 * @param through the last key of the range; null for the end of the slot
 * @param version the replica has all writes to the range's keys up to this version
 */
public record SyncedRange(byte @Nullable [] through, Version version) {
    /** Whether the next chunk, which starts after this key, starts inside the range. */
    public boolean continuesAfter(byte @Nullable [] key) {
        return through == null || key == null || Arrays.compareUnsigned(key, through) < 0;
    }
}
