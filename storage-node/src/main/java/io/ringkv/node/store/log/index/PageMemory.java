package io.ringkv.node.store.log.index;

import io.ringkv.node.port.StoreException;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Off-heap memory, in pages of 512 bytes to 256 KiB. A page's size is a power of two, and its number is its address in
 * units of 512 bytes.
 */
public final class PageMemory {
    static final int PAGE_BYTES_MIN = 512;
    static final int PAGE_BYTES_MAX = 256 << 10;

    /** Up to this size code, a code counts units of the smallest page. Each further one doubles the size. */
    private static final int LINEAR_CODE_MAX = 64;

    /** Small enough that allocating a slab blocks no request: the system clears new memory at its first use. */
    private static final int SLAB_BYTES = PAGE_BYTES_MAX;

    private static final int SLAB_SHIFT =
            Integer.numberOfTrailingZeros(SLAB_BYTES / PAGE_BYTES_MIN);
    private static final int SLAB_MASK = (1 << SLAB_SHIFT) - 1;
    private static final int CLASSES =
            Integer.numberOfTrailingZeros(PAGE_BYTES_MAX / PAGE_BYTES_MIN) + 1;

    private final int[][] free = new int[CLASSES][16];
    private final int[] freeCounts = new int[CLASSES];
    private ByteBuffer[] slabs = new ByteBuffer[16];
    private int slabCount;
    private long usedBytes;
    private final AtomicLong sharedBytes;

    public PageMemory() {
        this(new AtomicLong());
    }

    /** @param sharedBytes counts the used pages too, with those of the other stores that share a limit */
    public PageMemory(AtomicLong sharedBytes) {
        this.sharedBytes = sharedBytes;
    }

    /** Returns a page with undefined content. */
    public int allocatePage(int bytes) {
        usedBytes += bytes;
        sharedBytes.addAndGet(bytes);
        int wanted = classOf(bytes);
        for (int larger = wanted; larger < CLASSES; larger++) {
            if (freeCounts[larger] > 0) {
                int page = free[larger][--freeCounts[larger]];
                return splitDown(page, larger, wanted);
            }
        }
        return splitDown(newSlab(), CLASSES - 1, wanted);
    }

    public void freePage(int page, int bytes) {
        usedBytes -= bytes;
        sharedBytes.addAndGet(-bytes);
        addToFreeList(page, classOf(bytes));
    }

    /** Takes all pages out of the shared count. Call it once, when the store is not used any more. */
    public void abandon() {
        sharedBytes.addAndGet(-usedBytes);
    }

    /** Returns the memory that has the page at {@link #offset}. */
    ByteBuffer slab(int page) {
        return slabs[page >>> SLAB_SHIFT];
    }

    /** Returns a new view of a page's bytes. */
    public ByteBuffer bytes(int page, int bytes) {
        return slab(page).slice(offset(page), bytes);
    }

    static int offset(int page) {
        return (page & SLAB_MASK) * PAGE_BYTES_MIN;
    }

    public long usedBytes() {
        return usedBytes;
    }

    /** Returns the size of a page in seven bits, as pages and the saved index store it. */
    public static byte sizeCode(int bytes) {
        int units = bytes / PAGE_BYTES_MIN;
        return (byte)
                (units <= LINEAR_CODE_MAX
                        ? units
                        : LINEAR_CODE_MAX + Integer.numberOfTrailingZeros(units / LINEAR_CODE_MAX));
    }

    public static int sizeOf(int code) {
        return PAGE_BYTES_MIN
                * (code <= LINEAR_CODE_MAX ? code : LINEAR_CODE_MAX << (code - LINEAR_CODE_MAX));
    }

    private static int classOf(int bytes) {
        return Integer.numberOfTrailingZeros(bytes / PAGE_BYTES_MIN);
    }

    /** Keeps the first part of a larger page, and frees the others. */
    private int splitDown(int page, int from, int to) {
        for (int part = from - 1; part >= to; part--) {
            addToFreeList(page + (1 << part), part);
        }
        return page;
    }

    private void addToFreeList(int page, int sizeClass) {
        int count = freeCounts[sizeClass]++;
        if (count == free[sizeClass].length) {
            free[sizeClass] = Arrays.copyOf(free[sizeClass], 2 * count);
        }
        free[sizeClass][count] = page;
    }

    /** Returns a new slab as one page. */
    private int newSlab() {
        if (slabCount == slabs.length) {
            slabs = Arrays.copyOf(slabs, 2 * slabCount);
        }
        slabs[slabCount] = allocateSlab();
        return slabCount++ << SLAB_SHIFT;
    }

    private ByteBuffer allocateSlab() {
        try {
            return ByteBuffer.allocateDirect(SLAB_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        } catch (OutOfMemoryError e) {
            throw new StoreException(
                    StoreException.Kind.FULL,
                    "the index of the store needs more than " + (usedBytes >> 20)
                            + " MB of direct memory, which the JVM refuses; no write is lost. Raise"
                            + " -XX:MaxDirectMemorySize in KV_JAVA_OPTS, and start the node again",
                    e);
        }
    }
}
