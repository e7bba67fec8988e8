package io.ringkv.runtime;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.protocol.codec.ClientCodec;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Reserves the memory of incomplete requests, open transactions and large pending commands. If the budget has none,
 * connections whose request has not grown for a while are closed, the longest stalled first. If that is not enough, a large
 * request waits briefly, and is then rejected.
 */
final class InputBudget {
    static final long STALLED_NANOS = 1_000_000_000L;

    /** A request that is incomplete after this time, and still small, counts as stalled when others need the memory. */
    static final long SLOW_NANOS = 10_000_000_000L;

    private static final long SLOW_BYTES_PER_SECOND = 128 << 10;
    /** Long enough for the other shards to close their stalled connections. */
    private static final long WAIT_NANOS_MAX = 3 * STALLED_NANOS / 2;

    /** Smaller requests neither wait nor are slowed down, so they need not look at the counters that all shards share. */
    private static final int LARGE_BYTES = 64 << 10;

    private final MemoryBudget budget;
    private final Reservation ofClients;
    private final Reservation ofServers;

    private final LongSupplier clock;
    /** The connections that hold input, in the order in which they last grew. */
    private final Set<Share> holders = new LinkedHashSet<>();

    private final Set<Share> waiting = new LinkedHashSet<>();
    private long shortagesSeen;

    /** @param clock monotonic, in nanoseconds */
    InputBudget(MemoryAccount memory, LongSupplier clock) {
        this.budget = memory.budget();
        this.ofClients = memory.reservation(Purpose.INPUT);
        this.ofServers = memory.reservation(Purpose.REPLICATION);

        this.clock = clock;
    }

    Share share(AcceptedConnection connection) {
        return new Share(connection);
    }

    /** Resumes waiting requests, and closes stalled connections if any shard or feature has lacked memory. */
    void tick() {
        waiting.forEach(share -> share.connection.checkResume());
        long shortages = budget.shortages();
        if (shortages != shortagesSeen) {
            shortagesSeen = shortages;
            closeStalled(() -> budget.isUnderPressure(Purpose.INPUT), clock.getAsLong());
        }
    }

    private boolean reclaim(Share requester, long extraBytes, long now) {
        BooleanSupplier isShort =
                () -> !ofClients.fits(extraBytes) && budget.isUnderPressure(Purpose.INPUT);
        if (isShort.getAsBoolean()) {
            requester.grew(now);
            closeStalled(isShort, now);
            closeSlow(isShort, requester, now);
        }
        return ofClients.fits(extraBytes);
    }

    private void closeStalled(BooleanSupplier isShort, long now) {
        while (!holders.isEmpty() && isShort.getAsBoolean()) {
            Share oldest = holders.iterator().next();
            if (now - oldest.lastGrowthAt < STALLED_NANOS) {
                return;
            }
            if (oldest.isBackpressured()) {
                oldest.grew(now);
            } else {
                oldest.close();
            }
        }
    }

    /** Closes connections that are not stalled, but send only a few bytes at a time. */
    private void closeSlow(BooleanSupplier isShort, Share requester, long now) {
        List<Share> slow = holders.stream()
                .filter(share ->
                        share != requester && share.isSlow(now) && !share.isBackpressured())
                .sorted(Comparator.comparingLong(share -> share.requestStartedAt))
                .toList();
        for (int i = 0; i < slow.size() && isShort.getAsBoolean(); i++) {
            slow.get(i).close();
        }
    }

    /** The input of one connection. */
    final class Share {
        private final AcceptedConnection connection;
        private long held;
        private long sentBytes;
        private long lastGrowthAt;
        /** When the current request started. */
        private long requestStartedAt;

        private long waitStartedAt;
        private boolean isServer;
        private boolean released;

        private Share(AcceptedConnection connection) {
            this.connection = connection;
        }

        /**
         * Whether the connection may hold this many bytes from now on; if so, they are counted. If not, the connection
         * keeps what it already holds.
         */
        boolean tryHold(long wanted) {
            boolean fits = released
                    || isServer
                    || wanted <= held
                    || wanted <= MemoryBudget.SMALL_BYTES && ofClients.admits(wanted)
                    || reclaim(this, wanted - held, clock.getAsLong());
            if (fits) {
                setHeld(wanted);
            } else {
                budget.countRefusal();
            }
            return fits;
        }

        /** Whether a large request must wait, because its next part, or its execution, would be refused now. */
        boolean mustWait(ClientCodec codec) {
            if (held == 0 || !codec.isBetweenCommands()) {
                return false;
            }
            long announced = codec.announcedBytes();
            if (held + announced <= LARGE_BYTES
                    || reclaim(this, announced + LARGE_BYTES, clock.getAsLong())
                            && budget.fits(Purpose.REQUESTS, held + announced)) {
                waiting.remove(this);
                return false;
            }
            if (waiting.add(this)) {
                waitStartedAt = System.nanoTime();
                budget.countWait();
            }
            return System.nanoTime() - waitStartedAt < WAIT_NANOS_MAX;
        }

        /** Whether a connection with this many bytes in flight must get replies before it sends more. */
        boolean throttles(long inFlightBytes) {
            return inFlightBytes > LARGE_BYTES && budget.isUnderPressure(Purpose.REQUESTS);
        }

        /** Sets how many bytes the connection holds from now on, even if that exceeds the limit. */
        void setHeld(long newBytes) {
            if (released || held + newBytes == 0) {
                return;
            }
            // A smaller size than before means that a new request has started.
            requestStartedAt = held == 0 || newBytes < held ? clock.getAsLong() : requestStartedAt;
            (isServer ? ofServers : ofClients).add(newBytes - held);
            if (newBytes == 0) {
                waiting.remove(this);
            }
            held = newBytes;
            grew(clock.getAsLong());
        }

        private void grew(long now) {
            lastGrowthAt = now;
            sentBytes = connection.sentBytes();
            holders.remove(this);
            if (held > 0 && !isServer) {
                holders.add(this);
            }
        }

        private boolean isSlow(long now) {
            long age = now - requestStartedAt;
            return age >= SLOW_NANOS && held < SLOW_BYTES_PER_SECOND * (age / 1_000_000_000L);
        }

        /**
         * Whether this process itself has paused the input, which it does until earlier requests have their replies and
         * the client has read them.
         */
        private boolean isBackpressured() {
            return connection.waitsForReplies() || connection.sentBytes() > sentBytes;
        }

        private void close() {
            release();
            connection.closeStalledInput();
        }

        /** From now on, the input is never refused, because it includes replication and heartbeats. */
        void useServerLimits() {
            setHeld(0);
            isServer = true;
        }

        void release() {
            setHeld(0);
            released = true;
        }
    }
}
