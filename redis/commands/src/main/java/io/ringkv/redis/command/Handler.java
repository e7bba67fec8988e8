package io.ringkv.redis.command;

import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

/** The function that implements a command. Its type decides where the command runs. */
public interface Handler {
    /**
     * Runs on the primary of the command's keys: as a plain command, within {@code EXEC}, or for a script. It must validate
     * everything before its first change, because an error does not undo changes. It may be run again after a failover, so it
     * has no other effects.
     */
    @FunctionalInterface
    interface Data extends Handler {
        void run(Args args, Keyspace keys, RespWriter out) throws RespException;
    }

    /** Needs neither keys nor a connection, so it runs wherever the command arrives, also for a script. */
    @FunctionalInterface
    interface Local extends Handler {
        /** @param nowMs the time in milliseconds since 1970 */
        void run(Args args, long nowMs, RespWriter out) throws RespException;
    }
}
