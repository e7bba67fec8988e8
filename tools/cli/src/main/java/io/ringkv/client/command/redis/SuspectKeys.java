package io.ringkv.client.command.redis;

import io.ringkv.redis.command.Args;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The keys that a live move may have left in RingKV although Redis lacks them: a write has failed here, or its result
 * depends on other keys, which may have expired here first. Thread-safe.
 */
final class SuspectKeys {
    private static final long BYTES_MAX = 128 << 20;
    private static final int ENTRY_OVERHEAD_BYTES = 150;

    private record Key(int database, ByteBuffer bytes) {}

    private final Set<Key> keys = new HashSet<>();
    private long bytes;

    /** Adds the keys that the command writes, unless this is full. Those that it only reads may belong to others. */
    synchronized void add(int database, Args command) {
        List<byte[]> written = new ArrayList<>();
        command.command().keySpecs().stream()
                .filter(spec -> spec.access().writes())
                .forEach(spec -> spec.positions().addKeys(command.words(), written));
        for (byte[] key : written) {
            if (!isFull() && keys.add(new Key(database, ByteBuffer.wrap(key)))) {
                bytes += key.length + ENTRY_OVERHEAD_BYTES;
            }
        }
    }

    synchronized boolean contains(int database, byte[] key) {
        return keys.contains(new Key(database, ByteBuffer.wrap(key)));
    }

    synchronized boolean isFull() {
        return bytes >= BYTES_MAX;
    }
}
