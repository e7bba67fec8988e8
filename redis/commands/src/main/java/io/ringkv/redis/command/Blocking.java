package io.ringkv.redis.command;

import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import java.util.List;

/**
 * What a command needs besides its function in order to wait for data. The function itself never waits, and replies nil
 * if there is nothing. The client's node runs it again when the primary reports that there is something.
 */
public interface Blocking {
    /** What a blocked client needs from one key. Clients with equal needs form one queue. */
    interface Need {
        /** Returns how many clients the key can serve now. */
        long available(Keyspace keys, byte[] key) throws RespException;

        /** Whether {@link #available} can grow without a write. */
        default boolean dependsOnTime() {
            return false;
        }

        /** Whether an error of {@link #available} ends the wait. Otherwise clients wait until the key is usable again. */
        default boolean failsWaiters() {
            return false;
        }
    }

    /** Whether the command waits with these arguments. */
    default boolean waits(Args args) {
        return true;
    }

    /** Validates the arguments, and returns the timeout; 0 for none. */
    long timeoutMillis(Args args) throws RespException;

    /** Returns the keys that the command waits for. */
    default List<byte[]> waitedKeys(Args args) {
        return args.keys();
    }

    /** Returns the need for the waited key with this index. */
    Need need(Args args, int index) throws RespException;

    /** Returns the same command for only the key with this index. */
    Args forKey(Args args, int index);

    /** Returns the command for all keys, given its {@linkplain #resolve resolved} forms {@linkplain #forKey for each}. */
    default Args forAllKeys(Args args, List<Args> resolved) {
        return args;
    }

    /** Returns the command without arguments whose meaning would change during the wait. */
    default Args resolve(Args args, Keyspace keys) throws RespException {
        return args;
    }

    /** Whether the command has effects even if it finds nothing, so that it must run once before it waits. */
    default boolean runsFirst(Args args) {
        return false;
    }

    /** Whether the reply lists all keys that have something, and not only the first. */
    default boolean readsAllKeys() {
        return false;
    }

    /** Returns the command that puts back what a reply has taken; empty if the data is still stored. */
    default List<byte[]> undo(Args args, RespValue reply) {
        return List.of();
    }
}
