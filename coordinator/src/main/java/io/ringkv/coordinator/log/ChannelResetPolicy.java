package io.ringkv.coordinator.log;

import java.util.concurrent.TimeUnit;

/**
 * Decides when the channels to the other members of the log must be reset. It observes the leadership twice a second.
 */
final class ChannelResetPolicy {
    /** Longer than any election over working channels. */
    static final long LEADERLESS_NANOS = TimeUnit.SECONDS.toNanos(3);

    enum Leadership {
        SELF,
        OTHER,
        NONE
    }

    private Leadership previous = Leadership.SELF;
    private long since;

    /** Returns true when the channels must be reset now. Remembers the leader and the time for the next call. */
    boolean observe(long now, Leadership leadership) {
        boolean changed = leadership != previous;
        boolean reset = changed
                ? leadership == Leadership.OTHER
                : leadership == Leadership.NONE && now - since >= LEADERLESS_NANOS;
        previous = leadership;
        if (changed || reset) {
            since = now;
        }
        return reset;
    }
}
