package io.ringkv.redis.session;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;

/** The reads that a node can execute with one request per primary, instead of one per slot. */
public final class PerPrimaryMget {
    /** A primary reads them without yielding to its other connections. */
    private static final int KEYS_MAX = 256;

    private static final int BYTES_MAX = 32 << 10;

    private static final Request RESP2 = Request.builder(Verb.CALL).option(Option.PER_PRIMARY).build();
    private static final Request RESP3 = RESP2.toBuilder().option(Option.RESP, 3).build();

    private PerPrimaryMget() {}

    public static boolean accepts(Args args) {
        return args.name().equals("mget") && args.keys().size() <= KEYS_MAX && args.size() <= BYTES_MAX;
    }

    static Request of(Request call) {
        return call.withOptionsOf(call.has(Option.RESP) ? RESP3 : RESP2);
    }
}
