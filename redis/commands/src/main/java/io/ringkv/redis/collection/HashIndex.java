package io.ringkv.redis.collection;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.EntryReader;
import io.ringkv.redis.tree.KeyDiff;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.Steps;
import io.ringkv.redis.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * A map in a tree whose keys start with a 32-bit hash. A scan's cursor is such a hash, so it stays valid whatever
 * changes between two calls. Collisions cost nothing, because the rest of the key tells the entries apart.
 */
record HashIndex(Tree tree) {
    private static final int APPENDED_BYTES_MAX = 16 << 10;

    byte @Nullable [] get(byte[] key) {
        return tree.get(withHash(key));
    }

    <T> @Nullable T get(byte[] key, EntryReader<T> reader) {
        return tree.get(withHash(key), reader);
    }

    /** Returns a test for keys that arrive in the order of an index. It reads this one once, instead of searching it for each. */
    Predicate<byte[]> containsInOrder() {
        Iterator<byte[]> keys =
                tree.range(0, tree.size(), false, EntryReader.KEY).iterator();
        return new Predicate<>() {
            private byte[] current = Entry.empty();

            @Override
            public boolean test(byte[] key) {
                byte[] wanted = withHash(key);
                while (Arrays.compareUnsigned(current, wanted) < 0 && keys.hasNext()) {
                    current = keys.next();
                }
                return Arrays.equals(current, wanted);
            }
        };
    }

    byte @Nullable [] put(byte[] key, byte[] value) {
        return tree.put(withHash(key), value);
    }

    byte @Nullable [] update(byte[] key, Tree.Update update) {
        return tree.update(withHash(key), update);
    }

    byte @Nullable [] remove(byte[] key) {
        return tree.remove(withHash(key));
    }

    /** Fills an empty index. The entries are held in memory. */
    void load(Iterable<Entry> entries) {
        List<Entry> hashed = new ArrayList<>();
        entries.forEach(entry -> hashed.add(new Entry(withHash(entry.key()), entry.value())));
        tree.load(hashed);
    }

    /** Adds entries to an index that is not empty. Those that arrive in the order of an index are appended a page at a time. */
    void addAll(Iterator<Entry> entries) {
        List<Entry> ascending = new ArrayList<>();
        byte[] last = tree.at(tree.size() - 1).key();
        long bytes = 0;
        while (entries.hasNext()) {
            Entry entry = entries.next();
            byte[] key = withHash(entry.key());
            if (Arrays.compareUnsigned(key, last) > 0) {
                ascending.add(new Entry(key, entry.value()));
                bytes += key.length + entry.value().length;
                last = key;
                if (bytes >= APPENDED_BYTES_MAX) {
                    append(ascending);
                    bytes = 0;
                }
            } else {
                append(ascending);
                tree.put(key, entry.value());
            }
        }
        append(ascending);
    }

    private void append(List<Entry> entries) {
        tree.insertAll(tree.size(), entries);
        entries.clear();
    }

    long rank(byte[] key) {
        return tree.rank(withHash(key));
    }

    /** Passes on about {@code count} entries from a cursor on. Returns the next cursor; 0 at the end. */
    long scan(long cursor, long count, Consumer<Entry> visitor) {
        if (cursor >>> Integer.SIZE != 0) {
            return 0;
        }
        byte[] start = new byte[Integer.BYTES];
        Bytes.putInt(start, 0, (int) cursor);
        long visited = 0;
        long previous = -1;
        for (Entry entry :
                tree.range(tree.rank(start), tree.size(), false, HashIndex::withoutHash)) {
            long hash = hashOf(entry.key());
            if (visited++ >= count && hash != previous) {
                return hash;
            }
            previous = hash;
            visitor.accept(entry);
        }
        return 0;
    }

    /** Like a {@link KeyDiff}, with keys that have no hash. */
    Steps changesSince(HashIndex older, Predicate<PageId> isUnchanged, KeyDiff.Listener listener) {
        return new KeyDiff(
                older.tree,
                tree,
                isUnchanged,
                (key, before, after) -> listener.changed(
                        Arrays.copyOfRange(key, Integer.BYTES, key.length), before, after));
    }

    /** An {@link EntryReader}. */
    static Entry withoutHash(byte[] page, int keyFrom, int keyTo, int valueFrom, int valueTo) {
        return EntryReader.COPY.read(page, keyFrom + Integer.BYTES, keyTo, valueFrom, valueTo);
    }

    /** An {@link EntryReader}. */
    static byte[] keyWithoutHash(byte[] page, int keyFrom, int keyTo, int valueFrom, int valueTo) {
        return EntryReader.KEY.read(page, keyFrom + Integer.BYTES, keyTo, valueFrom, valueTo);
    }

    private static long hashOf(byte[] key) {
        CRC32C hash = new CRC32C();
        hash.update(key, 0, key.length);
        return hash.getValue();
    }

    private static byte[] withHash(byte[] key) {
        byte[] prefixed = new byte[Integer.BYTES + key.length];
        Bytes.putInt(prefixed, 0, (int) hashOf(key));
        System.arraycopy(key, 0, prefixed, Integer.BYTES, key.length);
        return prefixed;
    }
}
