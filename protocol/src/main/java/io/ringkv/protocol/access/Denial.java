package io.ringkv.protocol.access;

import org.jspecify.annotations.Nullable;

/**
 * Why a user is denied a command.
 *
 * @param key the key, key prefix or channel that none of the user's patterns covers; null if the command itself is not
 *     allowed
 */
public record Denial(AclCommand command, byte @Nullable [] key, boolean isChannel) {
    public Denial(AclCommand command, byte @Nullable [] key) {
        this(command, key, false);
    }
}
