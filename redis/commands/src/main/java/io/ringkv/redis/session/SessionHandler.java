package io.ringkv.redis.session;

import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.wire.RespException;

/** Runs on the node that the client is connected to, because it needs the connection or sends requests of its own. */
@FunctionalInterface
public interface SessionHandler extends Handler {
    void run(Call call) throws RespException;

    static Declaration session(String syntax, int arity, SessionHandler function) {
        return new Declaration(syntax, arity, function);
    }
}
