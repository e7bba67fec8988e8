package io.ringkv.simulation.history;

import org.jspecify.annotations.Nullable;

/**
 * One operation of one client, as a history records it.
 *
 * @param input the written value; null for get and delete
 * @param expect the value that a compare-and-set expects; null for absent
 * @param output the value that a get saw; null for absent
 * @param returned the time of the reply; {@link Long#MAX_VALUE} if the outcome is unknown
 */
public record Operation(
        int client,
        Kind kind,
        String key,
        @Nullable String input,
        @Nullable String expect,
        @Nullable String output,
        Status status,
        long called,
        long returned) {

    /** The kind of request. */
    public enum Kind {
        PUT,
        GET,
        DELETE,
        CAS
    }

    /** The known outcome. */
    public enum Status {
        /** The operation took effect between call and return. A CAS found the expected value. */
        OK,
        /** The condition did not hold, so the operation took no effect. That is an observation. */
        CONFLICT,
        /** The operation took no effect and observed nothing. */
        FAIL,
        /** The operation may take effect at any time after the call, or never. */
        UNKNOWN
    }

    /** Returns a successful get. The value is null for an absent key. */
    public static Operation read(
            int client, String key, @Nullable String value, long called, long returned) {
        return new Operation(client, Kind.GET, key, null, null, value, Status.OK, called, returned);
    }

    /** Returns the observation that a key exists: a failed compare-and-set that expects the key to be absent. */
    public static Operation exists(int client, String key, long called, long returned) {
        return new Operation(
                client, Kind.CAS, key, null, null, null, Status.CONFLICT, called, returned);
    }

    public boolean overlaps(Operation other) {
        return called < other.returned && other.called < returned;
    }
}
