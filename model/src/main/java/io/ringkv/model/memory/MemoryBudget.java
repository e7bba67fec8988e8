package io.ringkv.model.memory;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The memory of one process for everything whose size depends on its clients. Any thread may use it.
 *
 * <p>No purpose has a fixed part. Each may take a share of what the others leave free, like the ports of a switch with
 * dynamic buffer thresholds. So one purpose can use much of the budget, but cannot starve the others. The last eighth is a
 * reserve for replication and small requests.
 */
public final class MemoryBudget {
    /** The prefix of all items of {@link #addStats}. */
    public static final String STATS_PREFIX = "memory-";

    /** A request or reply of up to this size may use the reserve. */
    public static final int SMALL_BYTES = 4 << 10;

    /** The heap of an idle node. */
    private static final long BASE_BYTES = 24L << 20;

    private static final int PURPOSES = Purpose.values().length;

    private final long totalBytes;
    private final long clientBytes;

    /** Each purpose can always have this much, from the reserve. */
    private final long guaranteedBytes;

    private final AtomicLong used = new AtomicLong();
    private final AtomicLongArray usedByPurpose = new AtomicLongArray(PURPOSES);
    private final AtomicLong waits = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();
    private final List<MemoryAccount> accounts = new CopyOnWriteArrayList<>();

    public MemoryBudget(long totalBytes) {
        this.totalBytes = totalBytes;
        this.clientBytes = totalBytes - totalBytes / 8;
        this.guaranteedBytes = totalBytes / 8 / PURPOSES;
    }

    /**
     * Returns the size of the budget for a heap. The rest is for the state of the slots, for the copies that an event loop
     * makes while it handles one request, and for the garbage collector.
     */
    public static long bytesIn(long heapBytes) {
        return Math.max(heapBytes / 8 * 5 - BASE_BYTES, heapBytes / 3);
    }

    public MemoryAccount openAccount() {
        MemoryAccount account = new MemoryAccount(this);
        accounts.add(account);
        return account;
    }

    public long totalBytes() {
        return totalBytes;
    }

    public long reserveBytes() {
        return totalBytes - clientBytes;
    }

    public long used(Purpose purpose) {
        return usedByPurpose.get(purpose.ordinal());
    }

    /** Returns how much a purpose may hold, given what the others hold now. */
    public long limit(Purpose purpose) {
        long others = used.get() - used(purpose);
        return switch (purpose) {
            // Only its own event loop can shrink a cache, so it leaves space for what is reserved
            // until then.
            case ROW_CACHE -> Math.max(0, Math.min(limitAlone(purpose), totalBytes / 2 - others));
            case REPLICATION -> limitAlone(purpose);
            default ->
                Math.max(
                        guaranteedBytes,
                        purpose.shareOf(clientBytes - others + used(Purpose.ROW_CACHE)));
        };
    }

    /** Returns how much a purpose may hold while no other one holds anything. */
    public long limitAlone(Purpose purpose) {
        boolean isForClients = purpose != Purpose.ROW_CACHE && purpose != Purpose.REPLICATION;
        return purpose.shareOf(isForClients ? clientBytes : totalBytes);
    }

    /** Whether this many more bytes can be reserved now. One large item may exceed the limit of its purpose. */
    public boolean fits(Purpose purpose, long bytes) {
        long own = used(purpose);
        return own + bytes <= guaranteedBytes
                || used.get() + bytes <= clientBytes
                        && (own + bytes <= limit(purpose) || own <= bytes + guaranteedBytes);
    }

    /**
     * Whether work that was stopped when it needed this much would get further now; true for 0. Without a margin, it would
     * start again only to stop at its next allocation.
     */
    public boolean fitsInSteps(Purpose purpose, long bytes) {
        long withMargin = bytes + guaranteedBytes / 2;
        return bytes == 0
                || fits(purpose, withMargin) && used(purpose) + withMargin <= limit(purpose);
    }

    public boolean fitsIntoReserve(long bytes) {
        return used.get() + bytes <= totalBytes;
    }

    /** Whether a purpose holds over half of its limit, and enough that slowing its clients down helps others. */
    public boolean isUnderPressure(Purpose purpose) {
        long own = used(purpose);
        return own > totalBytes / 32 && own > limit(purpose) / 2;
    }

    boolean tryAdd(Purpose purpose, long bytes) {
        for (long before = used.get(); fits(purpose, bytes); before = used.get()) {
            if (used.compareAndSet(before, before + bytes)) {
                usedByPurpose.addAndGet(purpose.ordinal(), bytes);
                return true;
            }
        }
        return false;
    }

    void add(Purpose purpose, long bytes) {
        used.addAndGet(bytes);
        usedByPurpose.addAndGet(purpose.ordinal(), bytes);
    }

    List<MemoryAccount> accounts() {
        return accounts;
    }

    /** Counts a request that starts to wait for memory. */
    public void countWait() {
        waits.incrementAndGet();
    }

    /** Counts a request that is refused for lack of memory, or a connection that is closed. */
    public void countRefusal() {
        refusals.incrementAndGet();
    }

    /** Counts a refusal, and returns its reply. */
    public Reply refuse(Purpose purpose) {
        countRefusal();
        return Reply.error(
                        ErrorCode.OVERLOADED,
                        "this server's memory budget has no space for more " + purpose.description()
                                + "; nothing was applied. Try again, or raise the heap. See its use with: kv stats")
                .with("retry-after", "50ms");
    }

    /** Returns a number that rises whenever a request lacks memory. */
    public long shortages() {
        return waits() + refusals();
    }

    public long waits() {
        return waits.get();
    }

    public long refusals() {
        return refusals.get();
    }

    /** Adds the use by purpose to the reply to {@code STATS}. */
    public Reply addStats(Reply stats) {
        List<Item> items = new ArrayList<>(stats.items());
        items.add(item("budget", totalBytes));
        items.add(item("used", used.get()));
        for (Purpose purpose : Purpose.values()) {
            items.add(item(purpose.label(), used(purpose)));
        }
        items.add(item("waits", waits()));
        items.add(item("refusals", refusals()));
        return stats.withItems(items);
    }

    private static Item item(String name, long value) {
        return Item.of(STATS_PREFIX + name, Long.toString(value));
    }
}
