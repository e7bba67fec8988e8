package io.ringkv.redis.command;

import io.ringkv.redis.call.KeyPositions;

/** Where some keys are among a command's arguments, and how it accesses them. */
public record KeySpec(KeyPositions positions, Access access) {
    /** The permission that a user needs on a key. */
    public enum Access {
        /** The command reveals only whether the key exists, or its size. Any matching key pattern will do. */
        METADATA,
        READ,
        WRITE,
        READ_WRITE;

        public boolean reads() {
            return this == READ || this == READ_WRITE;
        }

        public boolean writes() {
            return this == WRITE || this == READ_WRITE;
        }
    }
}
