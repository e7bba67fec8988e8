package io.ringkv.redis.request;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Verb;

import java.util.List;

/** What a {@link DataRequest} does with its keys. All kinds are immutable, so shards can share them. */
public sealed interface Action
        permits VerbAction, CommandAction, ScriptAction, BatchAction, RunAction {
    /** Returns the verb that stands for this action in the text protocol. */
    Verb verb();

    /** Returns the key that decides the slot. Only a command within a batch, such as {@code PUBLISH}, may have none. */
    byte[] key();

    /** Returns the keys that decide whether the action needs several slots. A script may use others too. */
    List<byte[]> keys();

    /** Returns the number of {@link #keys}, without listing them. */
    int keyCount();

    /** Returns the number of byte arrays that the action holds, besides those that {@link #bytes} accounts for. */
    long wordCount();

    /** Returns the total size of the arguments. */
    long bytes();

    /** Like {@link #bytes}, with a verb's key. Unlike a single key, those of many verbs can be most of a request. */
    default long bytesAsPart() {
        return bytes();
    }

    /** Whether the action takes the write path. All scripts and batches do. */
    boolean writes();

    /** Whether the action may change data, so that it must not be executed twice. */
    default boolean changes() {
        return writes();
    }

    /** Whether this is a verb that reads or writes a single row. */
    default boolean isSingleRow() {
        return false;
    }

    /** Whether the action has too many keys or parts to run in one turn of an event loop. */
    default boolean isLarge() {
        return keyCount() > Limits.OPERATION_KEYS_MAX;
    }

    /** Like {@link #isLarge}, for the primary of the consistency group. */
    default boolean isLargeForGroup() {
        return isLarge();
    }

    /** Returns the parts of a batch or a run, or else this action. */
    default List<Action> parts() {
        return List.of(this);
    }

    /** Whether the action may write a value as large as its sources, however short it is. */
    default boolean copiesValues() {
        return verb().hasDestination();
    }

    default boolean hasScript() {
        return false;
    }

    /** Whether all {@link #keys} are in this slot. */
    default boolean isIn(int slot) {
        for (byte[] key : keys()) {
            if (!Slots.has(slot, key)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the database of the parts of a batch that follow this one. */
    default int databaseAfter(int current) {
        return current;
    }
}
