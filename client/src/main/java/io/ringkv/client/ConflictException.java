package io.ringkv.client;

import io.ringkv.protocol.record.Version;

/** Thrown if the condition of a write failed, so nothing was written. */
public final class ConflictException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Version found;

    /** Creates an exception for a key at this version; {@link Version#NONE} stands for an absent key. */
    public ConflictException(Version found) {
        super(found.isNone() ? "the key is absent" : "the key is at version " + found);
        this.found = found;
    }

    /** Returns the key's current version; {@link Version#NONE} if the key is absent. */
    public Version found() {
        return found;
    }
}
