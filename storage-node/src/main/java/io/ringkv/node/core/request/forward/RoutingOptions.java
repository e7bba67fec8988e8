package io.ringkv.node.core.request.forward;

import io.ringkv.protocol.Request;

/** The options that any request of a Redis client may get on its way to the primary. */
public final class RoutingOptions {
    private RoutingOptions() {}

    /** Whether the request has no other options. */
    public static boolean areAllOf(Request request) {
        for (int i = 0; i < request.optionCount(); i++) {
            switch (request.optionAt(i)) {
                case DB, RESP, TIMEOUT, EPOCH, FORWARDED, LAST_COMMIT, PER_PRIMARY, ATTEMPT -> {}
                default -> {
                    return false;
                }
            }
        }
        return true;
    }
}
