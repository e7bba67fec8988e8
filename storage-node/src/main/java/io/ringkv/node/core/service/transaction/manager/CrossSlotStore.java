package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.execution.buffer.MultiSlotStore;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.WriteSize;
import io.ringkv.redis.command.KeyFilter;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.function.Predicate;

/** The keys of all slots of one database, as one run of a transaction sees them. */
final class CrossSlotStore extends MultiSlotStore {
    private final RowKeyStore first;
    private final TransactionRun run;
    private final int database;
    private final KeyListing listing;

    CrossSlotStore(TransactionRun run, int database) {
        this.first = run.storeOf(run.transaction.firstSlot, run.transaction.firstKey.bytes());
        this.run = run;
        this.database = database;
        this.listing = new KeyListing(run, database);
    }

    @Override
    protected RowKeyStore first() {
        return first;
    }

    @Override
    public RowKeyStore pagesOf(byte[] key) {
        return run.storeOf(Slots.of(database, key), key);
    }

    @Override
    public Collection<OperationRows> allRows() {
        return run.allRows;
    }

    @Override
    public int slot() {
        return database == 0 ? 0 : Slots.ofDatabase(database);
    }

    @Override
    public OperationStore inDatabase(int other) {
        return new CrossSlotStore(run, other);
    }

    @Override
    public void forEachPossibleKey(KeyFilter filter, byte[] from, Predicate<byte[]> action) {
        listing.forEach(filter, from, action);
    }

    /** Reading each listed key would take a round trip, and lock its slot. */
    @Override
    public boolean listedKeyExists(KeyFilter filter, byte[] key) {
        return true;
    }

    @Override
    public byte[] startOfPage(long cursor) {
        return listing.startOfPage(cursor);
    }

    @Override
    public byte @Nullable [] randomStoredKey() {
        return listing.randomKey();
    }

    @Override
    public long keyCount() {
        return listing.count();
    }

    @Override
    public boolean tryFlush(boolean allDatabases) {
        flush(allDatabases);
        return true;
    }

    /** Returns the number of stored keys that are deleted. */
    long flush(boolean allDatabases) {
        return new KeyListing(run, allDatabases ? 0 : database).flush(allDatabases);
    }

    @Override
    public WriteSize size() {
        return run.size();
    }

    @Override
    public void addEvent(char eventClass, String event, byte[] key) {
        pagesOf(key).addEvent(eventClass, event, key);
    }
}
