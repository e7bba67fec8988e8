package io.ringkv.protocol.access;

import org.jspecify.annotations.Nullable;

/**
 * Why a user is denied a command.
 *
 * @param key the key, or the key prefix, that none of the user's patterns covers; null if the command itself is not
 *     allowed
 */
public record Denial(AclCommand command, byte @Nullable [] key) {}
