package io.ringkv.cli.command.transfer.redis.copy;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Keys of all databases, up to a limit on their memory. Thread-safe. */
public final class BoundedKeySet {
    private static final long BYTES_MAX = 128 << 20;
    private static final int ENTRY_OVERHEAD_BYTES = 150;

    private final Map<Integer, Set<ByteBuffer>> byDatabase = new TreeMap<>();
    private long bytes;

    private boolean hasOverflowed;

    public synchronized void add(int database, byte[] key) {
        hasOverflowed |= bytes >= BYTES_MAX;
        if (!hasOverflowed && keysOf(database).add(ByteBuffer.wrap(key))) {
            bytes += key.length + ENTRY_OVERHEAD_BYTES;
        }
    }

    public synchronized boolean contains(int database, byte[] key) {
        return keysOf(database).contains(ByteBuffer.wrap(key));
    }

    /** Removes the keys of a database, and returns them. */
    public synchronized List<byte[]> take(int database) {
        List<byte[]> keys = keysOf(database).stream().map(ByteBuffer::array).toList();
        byDatabase.remove(database);
        keys.forEach(key -> bytes -= key.length + ENTRY_OVERHEAD_BYTES);
        return keys;
    }

    public synchronized int size() {
        return byDatabase.values().stream().mapToInt(Set::size).sum();
    }

    /** Whether any key was dropped for lack of memory. */
    public synchronized boolean hasOverflowed() {
        return hasOverflowed;
    }

    private Set<ByteBuffer> keysOf(int database) {
        return byDatabase.computeIfAbsent(database, any -> new HashSet<>());
    }
}
