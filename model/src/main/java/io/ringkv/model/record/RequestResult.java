package io.ringkv.model.record;

import java.util.Arrays;

/** The result of a request with an id, as stored for retries of the request (rule I3). */
public enum RequestResult {
    /** A value was written. */
    WRITTEN(0),
    /** A value was deleted. */
    DELETED(1),
    /** There was nothing to delete. */
    NOTHING_TO_DELETE(2),
    /** The condition did not hold. */
    CONFLICT(3),
    /** A multi-key operation has finished; the row stores its reply. */
    REPLIED(4);

    private final int code;

    RequestResult(int code) {
        this.code = code;
    }

    /** Part of the format on the wire and on disk: never renumber. */
    public int code() {
        return code;
    }

    /** Whether {@link #of} knows the code. */
    public static boolean isKnown(int code) {
        return Arrays.stream(values()).anyMatch(result -> result.code == code);
    }

    /** Throws IllegalArgumentException for an unknown code. */
    public static RequestResult of(int code) {
        for (RequestResult result : values()) {
            if (result.code == code) {
                return result;
            }
        }
        throw new IllegalArgumentException("not the result of a request: " + code);
    }
}
