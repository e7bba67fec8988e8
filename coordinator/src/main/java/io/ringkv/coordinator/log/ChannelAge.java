package io.ringkv.coordinator.log;

import java.util.concurrent.TimeUnit;

/**
 * Decides when the channels to the other members of the log must be reset. It observes the leadership twice a second.
 */
final class ChannelAge {
    /** Longer than any election over working channels. */
    static final long LEADERLESS_NANOS = TimeUnit.SECONDS.toNanos(3);

    enum Lead {
        OURS,
        ANOTHERS,
        NOBODYS
    }

    private Lead before = Lead.OURS;
    private long since;

    /** Returns true when the channels must be reset now. Remembers the leader and the time for the next call. */
    boolean observe(long now, Lead lead) {
        boolean changed = lead != before;
        boolean over = changed
                ? lead == Lead.ANOTHERS
                : lead == Lead.NOBODYS && now - since >= LEADERLESS_NANOS;
        before = lead;
        if (changed || over) {
            since = now;
        }
        return over;
    }
}
