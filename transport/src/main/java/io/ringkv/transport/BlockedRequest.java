package io.ringkv.transport;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;

/** The blocking command of a connection, until its reply. Meanwhile it counts neither as slow nor as in flight. */
record BlockedRequest(long sequence, Request request) {
    /** Whether the request waits on this node if there is no data. */
    static boolean waits(Request request) {
        return request.invocation() instanceof Args args
                && args.blocks()
                && !request.has(Option.WAITER);
    }
}
