package io.ringkv.node.core.execution.buffer;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.storage.rows.ScanCursor;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.command.KeyStore;
import io.ringkv.redis.command.KeyUsage;
import io.ringkv.redis.request.Action;

import org.jspecify.annotations.Nullable;

import java.util.Collection;

/** The keys that one operation runs on: those of one slot, or those of any slots. */
public interface OperationStore extends KeyStore {
    OperationLimits limits();

    /** Returns the operation's rows in the key's slot. */
    OperationRows rowsOf(byte[] key);

    /** Returns its rows in each slot that it has used so far. */
    Collection<OperationRows> allRows();

    /** Announces a command or a verb. What a script calls counts as a part of it. */
    default void beginCommand(int keyCount, boolean writes) {
        // Only the event loop of a primary counts hits as they happen.
    }

    /** Call this method only between commands. */
    WriteSize size();

    /** Whether the action has too many keys or parts to run on this store within one turn of the event loop. */
    default boolean exceedsTurn(Action action) {
        return action.isLarge();
    }

    /** Whether the replicas can get writes of this size in one message. */
    default boolean fitsIntoMessage(WriteSize size) {
        return size.fitsIntoEntry(limits().protocol());
    }

    /** Returns its rows in the slot of its first key. */
    OperationRows firstRows();

    default Audience audience() {
        return firstRows().audience();
    }

    @Override
    @Nullable
    OperationStore inDatabase(int database);

    @Override
    default long cursorOf(byte[] key) {
        int slot = Slots.of(Slots.databaseOf(slot()), key);
        return ScanCursor.of(slot, key, ScanCursor.FIRST_PASS);
    }

    @Override
    default KeyUsage usageOf(byte[] key) {
        return rowsOf(key).usageOf(key);
    }

    @Override
    default int format() {
        return limits().format();
    }

    @Override
    default StringLimits stringLimits() {
        return limits().strings();
    }
}
