package io.ringkv.model.memory;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * What one shard holds of the {@link MemoryBudget}. An account has no limit of its own. It tells which shard must give memory
 * back, and returns everything when its shard stops. Any thread may use it.
 */
public final class MemoryAccount {
    private final MemoryBudget budget;
    private final AtomicLongArray used = new AtomicLongArray(Purpose.values().length);
    private boolean isClosed;

    MemoryAccount(MemoryBudget budget) {
        this.budget = budget;
    }

    public MemoryBudget budget() {
        return budget;
    }

    /** Returns a new reservation, which is empty. */
    public Reservation reservation(Purpose purpose) {
        return new Reservation(this, purpose);
    }

    public long used(Purpose purpose) {
        return used.get(purpose.ordinal());
    }

    /** Returns this shard's part of a purpose's limit, if that is divided equally among the shards that need it. */
    public long fairShare(Purpose purpose) {
        int holders = 1;
        for (MemoryAccount other : budget.accounts()) {
            holders += !other.equals(this) && other.used(purpose) > 0 ? 1 : 0;
        }
        return budget.limit(purpose) / holders;
    }

    /** Whether a purpose is over its limit, and this shard holds more than its fair share. */
    public boolean mustShrink(Purpose purpose) {
        return budget.used(purpose) > budget.limit(purpose) && used(purpose) > fairShare(purpose);
    }

    synchronized boolean tryAdd(Purpose purpose, long bytes) {
        boolean isAdded = !isClosed && budget.tryAdd(purpose, bytes);
        used.addAndGet(purpose.ordinal(), isAdded ? bytes : 0);
        return isAdded;
    }

    synchronized void add(Purpose purpose, long bytes) {
        if (!isClosed) {
            budget.add(purpose, bytes);
            used.addAndGet(purpose.ordinal(), bytes);
        }
    }

    /** Releases all reservations. Background work that ends later no longer affects the budget. */
    public synchronized void close() {
        for (Purpose purpose : Purpose.values()) {
            add(purpose, -used(purpose));
        }
        isClosed = true;
        budget.accounts().remove(this);
    }
}
