package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.tree.PageStore;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.random.RandomGenerator;

/** The keys of all slots of a database. Each slot that the operation uses has a buffer of its own. */
public abstract class MultiSlotStore implements OperationStore {
    /** Returns the store that takes the messages, and whatever belongs to no key. */
    protected abstract RowKeyStore first();

    @Override
    public abstract RowKeyStore pagesOf(byte[] key);

    @Override
    public OperationRows rowsOf(byte[] key) {
        return pagesOf(key).rows();
    }

    @Override
    public OperationLimits limits() {
        return first().limits();
    }

    @Override
    public boolean reaches(byte[] key) {
        return true;
    }

    @Override
    public long nowMs() {
        return first().nowMs();
    }

    @Override
    public int valueBytesMax() {
        return first().valueBytesMax();
    }

    @Override
    public RandomGenerator random() {
        return first().random();
    }

    @Override
    public @Nullable Row find(byte[] key) {
        return rowsOf(key).find(key);
    }

    @Override
    public @Nullable Row findMetadata(byte[] key) {
        return rowsOf(key).findMetadata(key);
    }

    @Override
    public void put(byte[] key, StoredValue value, long expiryMs) {
        rowsOf(key).put(key, value, expiryMs);
    }

    @Override
    public void update(byte[] key, StoredValue value, long expiryMs) {
        rowsOf(key).update(key, value, expiryMs);
    }

    @Override
    public void delete(byte[] key, boolean freesPages) {
        rowsOf(key).delete(key, freesPages);
    }

    @Override
    public PageStore firstPages() {
        return first();
    }

    @Override
    public OperationRows firstRows() {
        return first().rows();
    }

    @Override
    public boolean publishesEvents() {
        return first().publishesEvents();
    }

    @Override
    public long publish(Message message) throws RespException {
        return first().publish(message);
    }

    @Override
    public void spend(long steps) {
        first().spend(steps);
    }

    @Override
    public void requireMemory(long bytes) {
        first().requireMemory(bytes);
    }
}
