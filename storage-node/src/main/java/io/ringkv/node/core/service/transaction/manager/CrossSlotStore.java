package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.OperationStore;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.WriteSize;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredValue;
import io.ringkv.redis.command.KeyFilter;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The keys of all slots of one database, as one run of a transaction sees them. */
final class CrossSlotStore implements OperationStore {
    private final Run run;
    private final int database;
    private final KeyListing listing;

    /** Takes the messages, and whatever belongs to no key. */
    private final RowKeyStore first;

    CrossSlotStore(Run run, int database) {
        this.run = run;
        this.database = database;
        this.listing = new KeyListing(run, database);
        this.first = run.storeOf(run.transaction.firstSlot, run.transaction.firstKey.bytes());
    }

    @Override
    public RowKeyStore pagesOf(byte[] key) {
        return run.storeOf(Slots.of(database, key), key);
    }

    @Override
    public OperationRows rowsOf(byte[] key) {
        return pagesOf(key).rows();
    }

    @Override
    public Collection<OperationRows> allRows() {
        return run.allRows;
    }

    @Override
    public OperationLimits limits() {
        return first.limits();
    }

    @Override
    public int slot() {
        return database == 0 ? 0 : Slots.ofDatabase(database);
    }

    @Override
    public boolean reaches(byte[] key) {
        return true;
    }

    @Override
    public OperationStore inDatabase(int other) {
        return new CrossSlotStore(run, other);
    }

    @Override
    public long nowMs() {
        return first.nowMs();
    }

    @Override
    public int valueBytesMax() {
        return first.valueBytesMax();
    }

    @Override
    public RandomGenerator random() {
        return first.random();
    }

    @Override
    public @Nullable Row find(byte[] key) {
        return pagesOf(key).find(key);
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
        boolean hasMarks = run.limits.format() >= Formats.FLUSH_MARKS;
        if (hasMarks) {
            flush(allDatabases);
        }
        return hasMarks;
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
    public void put(byte[] key, StoredValue value, long expiryMs) {
        pagesOf(key).put(key, value, expiryMs);
    }

    @Override
    public void update(byte[] key, StoredValue value, long expiryMs) {
        pagesOf(key).update(key, value, expiryMs);
    }

    @Override
    public void delete(byte[] key, boolean freesPages) {
        pagesOf(key).delete(key, freesPages);
    }

    @Override
    public boolean publishesEvents() {
        return first.publishesEvents();
    }

    @Override
    public void addEvent(char eventClass, String event, byte[] key) {
        pagesOf(key).addEvent(eventClass, event, key);
    }

    @Override
    public long publish(Message message) throws RespException {
        return first.publish(message);
    }

    // The pages of a key are those of pagesOf. These methods serve temporary collections.

    @Override
    public byte @Nullable [] read(PageId id) {
        return first.read(id);
    }

    @Override
    public int pageBytes() {
        return first.pageBytes();
    }

    @Override
    public PageId allocate() {
        return first.allocate();
    }

    @Override
    public boolean mayOverwrite(PageId id) {
        return first.mayOverwrite(id);
    }

    @Override
    public void write(PageId id, byte[] content) {
        first.write(id, content);
    }

    @Override
    public void free(PageId id) {
        first.free(id);
    }

    @Override
    public void freeSubtree(PageId id) {
        first.freeSubtree(id);
    }

    @Override
    public void spend(long steps) {
        first.spend(steps);
    }

    @Override
    public void requireMemory(long bytes) {
        first.requireMemory(bytes);
    }
}
