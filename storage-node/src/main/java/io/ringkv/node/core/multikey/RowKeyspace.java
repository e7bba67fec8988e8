package io.ringkv.node.core.multikey;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.record.Row;
import io.ringkv.redis.command.Keyspace;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** Shows the rows of one operation to Redis commands as the keys of a database. */
public record RowKeyspace(OperationRows rows) implements Keyspace {
    @Override
    public int database() {
        return Slots.databaseOf(rows.position().slot());
    }

    @Override
    public long nowMs() {
        return rows.nowMs();
    }

    @Override
    public int valueBytesMax() {
        return rows.valueBytesMax();
    }

    @Override
    public boolean exists(byte[] key) {
        return rows.find(key) != null;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        Row row = rows.find(key);
        return row == null ? null : row.value();
    }

    @Override
    public int length(byte[] key) {
        Row row = rows.find(key);
        return row == null ? 0 : row.valueBytes();
    }

    @Override
    public void set(byte[] key, byte[] value, long expiryMs) {
        rows.put(key, value, expiryMs);
    }

    @Override
    public boolean delete(byte[] key) {
        boolean exists = exists(key);
        if (exists) {
            rows.delete(key);
        }
        return exists;
    }

    @Override
    public long expiryMs(byte[] key) {
        Row row = rows.find(key);
        return row == null ? NO_EXPIRY : row.expiryMs();
    }

    @Override
    public void expire(byte[] key, long expiryMs) {
        rows.put(key, Objects.requireNonNull(get(key)), expiryMs);
    }

    @Override
    public void copy(byte[] source, byte[] destination) {
        rows.copy(source, destination, false);
    }

    @Override
    public void rename(byte[] source, byte[] destination) {
        rows.copy(source, destination, true);
    }
}
