package io.ringkv.transport;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Limits the memory of answers that clients have not taken, over all their connections. Above half the limit,
 * connections with untaken answers are not read. Those that have taken nothing for a while are closed, the longest
 * stalled first. Above three quarters, such connections get no values. So there is always room for the answers of
 * clients that read.
 */
final class UnsentOutput {
    static final long STALLED_NANOS = 1_000_000_000L;

    private static final long BYTES_MAX = 64L << 20;
    private static final int HEAP_SHARE = 4;
    private static final long RECOUNT_NANOS = 1_000_000L;

    private static final Reply LOST = Reply.error(
            ErrorCode.TIMEOUT,
            "clients of this process leave too many answers unread, so this one was dropped; the write may have taken effect. Read what was answered, then the key");

    private final long bytesMax;
    private final LongSupplier clock;
    private final Set<Share> waiting = new LinkedHashSet<>();
    private long bytes;
    private long recountedAt;

    /** @param clock monotonic, in nanoseconds */
    UnsentOutput(long bytesMax, LongSupplier clock) {
        this.bytesMax = bytesMax;
        this.clock = clock;
        this.recountedAt = clock.getAsLong();
    }

    /**
     * A share of the heap, because buffers may take as much memory as the heap does. There is room for two values at
     * least.
     */
    static long bytesMax(Limits limits) {
        long share = Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
        return Math.max(share, 2L * limits.valueBytesMax());
    }

    Share share(AcceptedConnection of) {
        return new Share(of);
    }

    /**
     * Returns the bytes of all connections together. The number is too high by what clients have taken since the last
     * count.
     */
    long bytes() {
        return bytes;
    }

    private boolean tight() {
        return bytes > bytesMax / 2;
    }

    /** Counts what clients have taken, closes stalled connections, and lets the others check whether they can go on. */
    void tick() {
        if (waiting.isEmpty()) {
            return;
        }
        recount();
        if (tight()) {
            closeStalled(clock.getAsLong());
        }
        waiting.forEach(share -> share.of.goOn());
    }

    private void recount() {
        recountedAt = clock.getAsLong();
        for (Share share : new ArrayList<>(waiting)) {
            share.count();
        }
    }

    private void closeStalled(long now) {
        List<Share> stalled = new ArrayList<>(waiting);
        stalled.removeIf(share -> now - share.movedAt < STALLED_NANOS);
        stalled.sort(Comparator.comparingLong(share -> share.movedAt));
        for (int i = 0; i < stalled.size() && tight(); i++) {
            stalled.get(i).close();
        }
    }

    /** One connection's part of the limit. */
    final class Share {
        private final AcceptedConnection of;
        private long unsent;
        private long taken;
        private long movedAt;
        private boolean released;
        /** Whether it is in the set, which is asked at each flush. */
        private boolean isWaiting;

        private Share(AcceptedConnection of) {
            this.of = of;
        }

        /** Whether the client has to take some answers before more of its requests are read. */
        boolean mustWait() {
            return unsent > 0 && tight();
        }

        /**
         * Returns the reply, or an error if there is no room. Only values are large, and refusing a read does no harm. A write has
         * happened, so its value gets twice the room, and beyond that its client must not be told to repeat it.
         */
        Reply fitting(@Nullable Request request, Reply reply) {
            long size = reply.blockBytes();
            if (released || size == 0 || hasRoom(size)) {
                return reply;
            }
            if (clock.getAsLong() - recountedAt > RECOUNT_NANOS) {
                recount();
            }
            if (request != null && request.changes()) {
                return bytes + size <= 2 * bytesMax ? reply : LOST;
            }
            return hasRoom(size) ? reply : refusal();
        }

        private boolean hasRoom(long size) {
            return bytes + size <= (unsent > 0 ? bytesMax / 4 * 3 : bytesMax);
        }

        private static Reply refusal() {
            return Reply.error(
                            ErrorCode.OVERLOADED,
                            "clients of this process leave too many answers unread; nothing was"
                                    + " applied. Read what was answered, and try again")
                    .with("retry-after", "50ms");
        }

        /** Counts an answer. What the client has taken meanwhile is counted at the end of the turn. */
        void grew(long more) {
            if (!released) {
                movedAt = unsent == 0 ? clock.getAsLong() : movedAt;
                unsent += more;
                bytes += more;
            }
        }

        /** Counts anew, after output was written or taken. */
        void count() {
            if (released) {
                return;
            }
            long takenNow = of.takenBytes();
            if (takenNow > taken || unsent == 0) {
                taken = takenNow;
                movedAt = clock.getAsLong();
            }
            long unsentNow = of.unsentBytes();
            bytes += unsentNow - unsent;
            unsent = unsentNow;
            if (isWaiting == unsent > 0) {
                return;
            }
            isWaiting = unsent > 0;
            if (isWaiting) {
                waiting.add(this);
            } else {
                waiting.remove(this);
                // A connection that paused because of untaken output is told to go on here, and
                // nowhere else.
                of.goOn();
            }
        }

        private void close() {
            release();
            of.closeNow("it does not read its answers, and others need the memory");
        }

        /** Stops counting this connection. Either it is closed, or it is a node's and has limits of its own. */
        void release() {
            released = true;
            bytes -= unsent;
            unsent = 0;
            waiting.remove(this);
        }
    }
}
