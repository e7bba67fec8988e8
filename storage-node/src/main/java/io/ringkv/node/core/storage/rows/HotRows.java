package io.ringkv.node.core.storage.rows;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.tree.CachedPage;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.Objects;
import java.util.function.BiConsumer;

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

    /** A page of this cache. It is not in the row cache too, so a write has only one copy to update. */
    static final class HotPage extends CachedPage {
        /** The address of its newest entry in the delta log, if that is known. */
        long newestDelta = DeltaBlocks.NONE;

        private HotPage(Row row) {
            super(row);
        }
    }

    /** It has either a row or a page. */
    private record Entry(
            Key key,
            @Nullable Row row,
            @Nullable HotPage page,
            @Nullable Entry next) {
        long bytes() {
            return page == null
                    ? bytesOf(key, Objects.requireNonNull(row))
                    : ENTRY_BYTES + key.bytes().length + page.memoryBytes();
        }
    }

    private final long bytesMax;
    private final MemoryAccount account;
    private final Reservation memory;
    private final BiConsumer<Key, Row> onPageEvicted;

    /** A hash map would make two virtual calls for each lookup. Its size is a power of two. */
    private @Nullable Entry[] table = new Entry[16];

    private int count;
    private int nextVictim;

    /** The slots that may have rows here. The keys of other slots need no lookup. */
    private final BitSet slots = new BitSet(Slots.ALL);

    private long capacity;
    private long misses;

    HotRows(long bytesMax, MemoryAccount account, BiConsumer<Key, Row> onPageEvicted) {
        this.onPageEvicted = onPageEvicted;
        this.bytesMax = bytesMax;
        this.memory = account.reservation(Purpose.ROW_CACHE);
        this.account = account;
        resize();
    }

    @Nullable
    Row find(Key key) {
        Entry entry = entryOf(key);
        return entry == null ? null : entry.page == null ? entry.row : entry.page.row();
    }

    @Nullable
    HotPage findPage(Key key) {
        Entry entry = entryOf(key);
        return entry == null ? null : entry.page;
    }

    private @Nullable Entry entryOf(Key key) {
        for (Entry entry = slots.get(key.slot()) ? table[bucketOf(key)] : null;
                entry != null;
                entry = entry.next) {
            if (entry.key.equals(key)) {
                return entry;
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
    void offer(Key key, Row row, boolean keepsFlatValue) {
        boolean isWanted = isLargeHead(row)
                || keepsFlatValue && row.length() >= FLAT_BYTES_MIN && !row.isPage();
        if (isWanted && admits(bytesOf(key, row))) {
            add(key, row, null);
        }
    }

    /** Like {@link #offer}, for a page of a tree. Returns null if it is not kept. */
    @Nullable
    HotPage offerPage(Key key, Row row) {
        if (!admits(bytesOf(key, row))) {
            return null;
        }
        HotPage page = new HotPage(row);
        add(key, null, page);
        return page;
    }

    /** Returns the page that a new row replaces; null unless it is here. */
    @Nullable
    HotPage replacedBy(Key key, Row row) {
        if (CachedPage.replacedBy(row) instanceof HotPage original) {
            return original;
        }
        return row.isPage() ? findPage(key) : null;
    }

    /**
     * Returns false if there is no page, or its new row is too long. Pages that grow may exceed the capacity until the next
     * {@link #resize}.
     */
    boolean tryUpdate(@Nullable HotPage page, Row row) {
        if (page == null || row.length() > capacity / 8) {
            return false;
        }
        long before = page.memoryBytes();
        page.update(row);
        if (page.memoryBytes() != before) {
            memory.resize(memory.bytes() + page.memoryBytes() - before);
        }
        return true;
    }

    private boolean admits(long bytes) {
        if (!fits(bytes) && bytes <= capacity / 4 && ++misses % MISSES_PER_ADMISSION == 0) {
            while (!fits(bytes)) {
                evictNext();
            }
        }
        return fits(bytes);
    }

    private void add(Key key, @Nullable Row row, @Nullable HotPage page) {
        slots.set(key.slot());
        memory.add(link(key, row, page).bytes());
        if (++count > table.length / 2) {
            grow();
        }
    }

    private Entry link(Key key, @Nullable Row row, @Nullable HotPage page) {
        Entry entry = new Entry(key, row, page, table[bucketOf(key)]);
        table[bucketOf(key)] = entry;
        return entry;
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

    private static boolean isLargeHead(Row row) {
        return row.hasPages()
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

    /** Call this method whenever the key's row changes, unless it is {@linkplain #tryUpdate updated}. */
    void remove(Key key) {
        if (entryOf(key) != null) {
            unlink(key);
        }
    }

    private void unlink(Key key) {
        Entry first = table[bucketOf(key)];
        table[bucketOf(key)] = null;
        for (Entry entry = first; entry != null; entry = entry.next) {
            if (entry.key.equals(key)) {
                memory.release(entry.bytes());
                count--;
                if (entry.page != null) {
                    entry.page.drop();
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
            if (victim.page != null) {
                onPageEvicted.accept(victim.key, victim.page.row());
            }
            unlink(victim.key);
        }
    }
}
