package io.ringkv.simulation.client;

import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;

/**
 * An increment or an append whose reply did not include the new value.
 *
 * @param isIncrement whether a number was added; otherwise text was appended
 * @param version the version that the write got; null if its outcome is unknown
 * @param returned the time of the reply; {@link Long#MAX_VALUE} if the outcome is unknown
 */
public record IncrOrAppend(
        int client,
        String key,
        String added,
        boolean isIncrement,
        @Nullable Version version,
        long called,
        long returned) {

    /**
     * Returns the value from which this write would produce {@code after}: empty if the key was absent, null if no
     * value would.
     */
    public @Nullable String before(String after) {
        if (after.equals(added)) {
            return "";
        }
        if (isIncrement) {
            return new BigInteger(after).subtract(new BigInteger(added)).toString();
        }
        return after.endsWith(added) ? after.substring(0, after.length() - added.length()) : null;
    }
}
