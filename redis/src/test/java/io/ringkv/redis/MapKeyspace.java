package io.ringkv.redis;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.command.Keyspace;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A keyspace in a map, whose clock stands still. */
final class MapKeyspace implements Keyspace {
    static final long NOW_MS = 1_700_000_000_000L;

    private record Entry(byte[] value, long expiryMs) {}

    private final Map<ByteBuffer, Entry> entries = new HashMap<>();
    private int changes;

    static List<byte[]> words(String command) {
        return Stream.of(command.split(" "))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    /** Returns how often a key was written or deleted. */
    int changes() {
        return changes;
    }

    @Override
    public int database() {
        return 0;
    }

    @Override
    public long nowMs() {
        return NOW_MS;
    }

    @Override
    public int valueBytesMax() {
        return Limits.DEFAULT.valueBytesMax();
    }

    @Override
    public boolean exists(byte[] key) {
        return get(key) != null;
    }

    @Override
    public byte[] get(byte[] key) {
        Entry entry = entries.get(ByteBuffer.wrap(key));
        return entry == null ? null : entry.value();
    }

    @Override
    public int length(byte[] key) {
        return exists(key) ? get(key).length : 0;
    }

    @Override
    public void set(byte[] key, byte[] value, long expiryMs) {
        changes++;
        boolean expired = expiryMs != NO_EXPIRY && expiryMs <= NOW_MS;
        entries.compute(
                ByteBuffer.wrap(key), (any, old) -> expired ? null : new Entry(value, expiryMs));
    }

    @Override
    public boolean delete(byte[] key) {
        changes += exists(key) ? 1 : 0;
        return entries.remove(ByteBuffer.wrap(key)) != null;
    }

    @Override
    public long expiryMs(byte[] key) {
        return exists(key) ? entries.get(ByteBuffer.wrap(key)).expiryMs() : NO_EXPIRY;
    }

    @Override
    public void expire(byte[] key, long expiryMs) {
        set(key, Objects.requireNonNull(get(key)), expiryMs);
    }

    @Override
    public void copy(byte[] source, byte[] destination) {
        set(destination, Objects.requireNonNull(get(source)), expiryMs(source));
    }

    @Override
    public void rename(byte[] source, byte[] destination) {
        if (!Arrays.equals(source, destination)) {
            copy(source, destination);
            delete(source);
        }
    }
}
