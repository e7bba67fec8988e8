package io.ringkv.redis.session;

import io.ringkv.redis.command.Args;

/** The commands on several slots that are small enough for a node to pass on in one message per primary. */
public final class PerPrimaryRequests {
    /** A node serves them without yielding to its other connections. */
    public static final int KEYS_MAX = 256;

    public static final int BYTES_MAX = 32 << 10;

    private PerPrimaryRequests() {}

    public static boolean accepts(Args args) {
        return args.command().merge() != null
                && args.keys().size() <= KEYS_MAX
                && args.size() <= BYTES_MAX;
    }
}
