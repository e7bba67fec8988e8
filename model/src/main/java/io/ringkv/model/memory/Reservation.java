package io.ringkv.model.memory;

import io.ringkv.protocol.Reply;

/**
 * The memory of one queue, table or operation, for one thread at a time. It is taken from the budget in units of some
 * kilobytes, so that most requests touch no counter that the shards share.
 */
public final class Reservation {
    private static final long UNIT_BYTES_MAX = 32 << 10;
    private static final int UNITS_MIN = 4_096;

    private final MemoryAccount account;
    private final Purpose purpose;
    private final long unitBytes;
    private long bytes;
    private long takenBytes;

    Reservation(MemoryAccount account, Purpose purpose) {
        this.account = account;
        this.purpose = purpose;
        this.unitBytes =
                Math.min(UNIT_BYTES_MAX, Long.highestOneBit(1 + budget().totalBytes() / UNITS_MIN));
    }

    public MemoryBudget budget() {
        return account.budget();
    }

    public long bytes() {
        return bytes;
    }

    /** Returns what the budget must give for this many more bytes, or gets back if the number is negative. */
    private long missing(long more) {
        return (bytes + more + unitBytes - 1 & -unitBytes) - takenBytes;
    }

    /** Whether {@link #tryAdd} would succeed now. */
    public boolean fits(long more) {
        return missing(more) <= 0 || budget().fits(purpose, missing(more));
    }

    /** Like {@link #fits}, for a whole request or reply. A small one may use the reserve. */
    public boolean admits(long size) {
        return fits(size) || size <= MemoryBudget.SMALL_BYTES && budget().fitsIntoReserve(size);
    }

    /** Reserves memory that is about to be allocated. Returns false, and changes nothing, if it does not fit. */
    public boolean tryAdd(long more) {
        long missing = missing(more);
        if (missing > 0) {
            if (!account.tryAdd(purpose, missing)) {
                return false;
            }
            takenBytes += missing;
        }
        add(more);
        return true;
    }

    /** Reserves memory for work that has been admitted and cannot be refused any more, even beyond the limits. */
    public void add(long more) {
        // Tests and the simulator check this. A wrong count is no reason to stop a server.
        assert bytes + more >= 0 : "more memory is released than was reserved for " + purpose;
        long missing = missing(more);
        bytes += more;
        if (missing != 0) {
            account.add(purpose, missing);
            takenBytes += missing;
        }
    }

    public void release(long fewer) {
        add(-fewer);
    }

    /** Adds or releases the difference. */
    public void resize(long newBytes) {
        add(newBytes - bytes);
    }

    public void releaseAll() {
        resize(0);
    }

    /** Whether the owner must drop entries; see {@link MemoryAccount#mustShrink}. */
    public boolean mustShrink() {
        return bytes > 0 && account.mustShrink(purpose);
    }

    /** Counts a refusal, and returns its reply. */
    public Reply refuse() {
        return budget().refuse(purpose);
    }
}
