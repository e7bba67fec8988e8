package io.ringkv.redis.session;

import io.ringkv.protocol.Reply;
import io.ringkv.redis.wire.RespWriter;

/** Writes the reply to a command from the replies to the requests that were sent for it. */
@FunctionalInterface
public interface ReplyHandler {
    /** Takes the reply to the next request. Returns true once the command's reply has been written. */
    boolean accept(Reply reply, RespWriter out);
}
