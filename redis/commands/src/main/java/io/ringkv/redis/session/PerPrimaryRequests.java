package io.ringkv.redis.session;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;

/** The commands on several slots that reach the node as one request, which it passes on in one message per primary. */
public final class PerPrimaryRequests {
    /** A node serves them without yielding to its other connections. */
    private static final int KEYS_MAX = 256;

    private static final int BYTES_MAX = 32 << 10;

    private static final Request RESP2 =
            Request.builder(Verb.CALL).option(Option.PER_PRIMARY).build();
    private static final Request RESP3 =
            RESP2.toBuilder().option(Option.RESP, 3).build();

    private PerPrimaryRequests() {}

    public static boolean accepts(Args args) {
        return args.command().merge() != null
                && args.keys().size() <= KEYS_MAX
                && args.size() <= BYTES_MAX;
    }

    static Request of(Request call) {
        return call.withOptionsOf(call.has(Option.RESP) ? RESP3 : RESP2);
    }
}
