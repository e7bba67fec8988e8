package io.ringkv.node.core.storage.rows;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.memory.MemoryAccount;
import io.ringkv.protocol.memory.Purpose;
import io.ringkv.protocol.memory.Reservation;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.tree.PageRef;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;

/**
 * Keeps pages, heads and long values as objects, so that a read neither copies nor {@linkplain Row#decoded decodes} them again.
 * It is much smaller than the {@link RowCache}, because the garbage collector copies what it holds.
 */
final class HotRows {
    private static final int HEAD_BYTES_MIN = 512;
    private static final int FLAT_BYTES_MIN = 4 << 10;
    private static final int ENTRY_BYTES = 256;

    /** A full cache admits one of this many misses. Hot rows get in soon, whereas a scan leaves little old garbage. */
    private static final int MISSES_PER_ADMISSION = 61;

    private record Entry(
            Key key,
            Row row,
            @Nullable PageRef page,
            @Nullable Entry next) {}

    private final long bytesMax;
    private final MemoryAccount account;
    private final Reservation memory;

    /** A hash map would make two virtual calls for each lookup. Its size is a power of two. */
    private @Nullable Entry[] table = new Entry[16];

    private int count;
    private int nextVictim;

    /** The slots that may have rows here. The keys of other slots need no lookup. */
    private final BitSet slots = new BitSet(Slots.ALL);

    private long capacity;
    private long misses;

    HotRows(long bytesMax, MemoryAccount account) {
        this.bytesMax = bytesMax;
        this.memory = account.reservation(Purpose.ROW_CACHE);
        this.account = account;
        resize();
    }

    @Nullable
    Row find(int slot, Key key) {
        for (Entry entry = slots.get(slot) ? table[bucketOf(key)] : null;
                entry != null;
                entry = entry.next) {
            if (entry.key.equals(key)) {
                return entry.row;
            }
        }
        return null;
    }

    private int bucketOf(Key key) {
        return key.hashCode() & table.length - 1;
    }

    /**
     * May keep the newest row of a key that {@link #find} has missed.
     *
     * @param keepsFlatValue false if the reader copies the whole value anyway
     */
    void offer(int slot, Key key, Row row, boolean keepsFlatValue) {
        if (!isOfTree(row) && !(keepsFlatValue && row.length() >= FLAT_BYTES_MIN)) {
            return;
        }
        long bytes = bytesOf(key, row);
        if (!fits(bytes) && bytes <= capacity / 4 && ++misses % MISSES_PER_ADMISSION == 0) {
            while (!fits(bytes)) {
                evictNext();
            }
        }
        if (fits(bytes)) {
            memory.add(bytes);
            slots.set(slot);
            link(key, row, row.isPage() ? PageRef.ofCached(row) : null);
            if (++count > table.length / 2) {
                grow();
            }
        }
    }

    private void link(Key key, Row row, @Nullable PageRef page) {
        table[bucketOf(key)] = new Entry(key, row, page, table[bucketOf(key)]);
    }

    private void grow() {
        @Nullable Entry[] old = table;
        table = new Entry[2 * old.length];
        for (Entry first : old) {
            for (Entry entry = first; entry != null; entry = entry.next) {
                link(entry.key, entry.row, entry.page);
            }
        }
    }

    private static boolean isOfTree(Row row) {
        return row.isPage()
                || row.hasPages()
                || row.length() >= HEAD_BYTES_MIN
                        && row.holdsCollection()
                        && row.type() != ValueType.JSON;
    }

    /** The offsets of a page's entries take about as much again if its elements are short. */
    private static long bytesOf(Key key, Row row) {
        return ENTRY_BYTES + key.bytes().length + 2L * row.length();
    }

    private boolean fits(long bytes) {
        return memory.bytes() + bytes <= capacity;
    }

    /** Call this method whenever the key's row changes. */
    void remove(int slot, Key key) {
        if (find(slot, key) != null) {
            unlink(key);
        }
    }

    private void unlink(Key key) {
        Entry first = table[bucketOf(key)];
        table[bucketOf(key)] = null;
        for (Entry entry = first; entry != null; entry = entry.next) {
            if (entry.key.equals(key)) {
                memory.release(bytesOf(key, entry.row));
                count--;
                if (entry.page != null) {
                    entry.page.invalidate();
                }
            } else {
                link(entry.key, entry.row, entry.page);
            }
        }
    }

    /** Follows what the memory budget leaves for cached rows. The row cache gives way to this part. */
    void resize() {
        capacity = Math.min(bytesMax, account.fairShare(Purpose.ROW_CACHE) / 3);
        while (!fits(0)) {
            evictNext();
        }
    }

    /** Evicts a row of the next bucket, if that has one. */
    private void evictNext() {
        nextVictim = nextVictim + 1 & table.length - 1;
        Entry victim = table[nextVictim];
        if (victim != null) {
            unlink(victim.key);
        }
    }
}
