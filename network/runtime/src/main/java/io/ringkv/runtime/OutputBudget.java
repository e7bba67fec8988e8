package io.ringkv.runtime;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Reserves the memory of replies that clients have not read. Above half of what the budget allows for them, the
 * server stops reading from connections with unread replies, and closes those that have read nothing for a while, the
 * longest stalled first. Above three quarters, such connections get errors instead of values. So there is always memory
 * for the replies of clients that do read. The requests that a client sends while it does not read count too.
 */
final class OutputBudget {
    static final long STALLED_NANOS = 1_000_000_000L;

    /** A client that reads slowly gets backpressure. One that reads nothing for this long may be blocked in its write. */
    static final long READ_AHEAD_AFTER_NANOS = 50_000_000L;

    /** A server that has read nothing for this long has been failed over. */
    private static final long SERVER_STALLED_NANOS = 10 * STALLED_NANOS;

    private static final long RECOUNT_NANOS = 1_000_000L;

    private static final Reply WRITE_REPLY_DROPPED = Reply.error(
            ErrorCode.TIMEOUT,
            "clients of this process leave too many replies unread, so this one was dropped; the write may have taken effect. Read the pending replies, then check the key");

    private final MemoryBudget budget;
    private final Reservation memory;
    private final LongSupplier clock;
    private final Set<Share> waiting = new LinkedHashSet<>();

    private long recountedAt;

    /** @param clock monotonic, in nanoseconds */
    OutputBudget(MemoryAccount account, LongSupplier clock) {
        this.budget = account.budget();
        this.memory = account.reservation(Purpose.OUTPUT);
        this.clock = clock;
        this.recountedAt = clock.getAsLong();
    }

    Share share(PausableConnection connection, Responder responder) {
        return new Share(connection, responder);
    }

    private boolean isUnderPressure() {
        return budget.isUnderPressure(Purpose.OUTPUT);
    }

    /**
     * Recounts the unread bytes, closes stalled connections, and lets the others check whether they can resume reading.
     */
    void tick() {
        if (waiting.isEmpty()) {
            return;
        }
        recount();
        if (isUnderPressure()) {
            closeStalled(clock.getAsLong());
        }
        waiting.forEach(share -> share.connection.checkResume());
    }

    private void recount() {
        recountedAt = clock.getAsLong();
        for (Share share : new ArrayList<>(waiting)) {
            share.count();
        }
    }

    private void closeStalled(long now) {
        List<Share> stalled = new ArrayList<>(waiting);
        stalled.removeIf(share ->
                now - share.lastProgressAt < (share.isServer ? SERVER_STALLED_NANOS : STALLED_NANOS)

                        // Replies that wait for an earlier one are not the client's fault.
                        || share.connection.pendingBytes() == 0 && !share.hasInputBehindWait()
                        || !share.responder.isEvictable() && share.readAhead == 0);
        stalled.sort(Comparator.comparingLong(share -> share.lastProgressAt));
        for (int i = 0; i < stalled.size() && isUnderPressure(); i++) {
            stalled.get(i).close();
        }
    }

    /** The output of one connection. */
    final class Share {
        private final PausableConnection connection;
        private final Responder responder;
        private long unsent;
        private long readAhead;
        private long sentBytes;
        private long lastProgressAt;
        private boolean isServer;
        private boolean released;
        /** Whether this share is in the {@code waiting} set; cached, because every flush checks it. */
        private boolean isWaiting;

        private Share(PausableConnection connection, Responder responder) {
            this.responder = responder;
            this.connection = connection;
        }

        /** Whether the client must read some replies before more of its requests are read. */
        boolean mustWait() {
            return unsent > 0 && isUnderPressure();
        }

        /** A blocked client that has left must not take an element, and only the end of its input shows that. */
        private boolean hasInputBehindWait() {
            return responder.blocked() != null && (readAhead > 0 || !connection.watchesForClose());
        }

        boolean mayReadAhead() {
            return (unsent > 0 && connection.pendingBytes() > 0 || hasInputBehindWait())
                    && !isServer
                    && !isUnderPressure()
                    && clock.getAsLong() - lastProgressAt >= READ_AHEAD_AFTER_NANOS;
        }

        /**
         * Returns the reply, or an error if it does not fit. Only values are large, and rejecting a read does no harm.
         * A write has already been applied, so its value may exceed the limit; beyond the whole budget, the error must not tell
         * the client to retry.
         */
        Reply replyOrError(@Nullable AnyRequest request, Reply reply) {
            long size = reply.blockBytes();
            if (released || isServer || size == 0 || fits(size) || isForOperator(request, size)) {
                return reply;
            }
            if (clock.getAsLong() - recountedAt > RECOUNT_NANOS) {
                recount();
            }
            if (request != null
                    && (request.changes()
                            || changesConnection(request)
                            || continuesReply(request))) {
                return budget.used(Purpose.OUTPUT) + size <= budget.totalBytes() || isPop(request)
                        ? reply
                        : WRITE_REPLY_DROPPED;
            }
            return fits(size) ? reply : memory.refuse();
        }

        /** Like {@link #replyOrError}, for a run that was split. Its commands keep their replies as far as those fit. */
        Reply replyOrErrors(RunAction run, Reply reply) {
            if (fits(reply.blockBytes())) {
                return reply;
            }
            List<Item> kept = new ArrayList<>(run.parts().size());
            long keptBytes = 0;
            for (int i = 0; i < run.parts().size(); i++) {
                Reply own = replyOrError(run.requestOf(i), run.replyTo(i, reply));
                kept.add(new Item(own.line()));
                keptBytes += own.blockBytes();
                grew(own.blockBytes());
            }
            grew(-keptBytes);
            return reply.withItems(kept);
        }

        /** The replies that show what fills the budget must not depend on it. A socket buffer takes them at once. */
        private boolean isForOperator(@Nullable AnyRequest request, long size) {
            return unsent == 0
                    && (size <= MemoryBudget.SMALL_BYTES
                            || request instanceof Request && budget.fitsIntoReserve(size));
        }

        /** Its element exists nowhere else. The node stops taking elements while replies exceed their limit. */
        private static boolean isPop(AnyRequest request) {
            return request instanceof DataRequest onKeys && onKeys.blocks();
        }

        /** An error in the middle of a reply would close the connection. */
        private static boolean continuesReply(AnyRequest request) {
            return request instanceof DataRequest onKeys && onKeys.readsChunk();
        }

        private static boolean changesConnection(AnyRequest request) {
            return request.invocation() instanceof Args args && args.command().has(Flag.STATEFUL);
        }

        boolean fits(long size) {
            boolean mayUseLastQuarter = unsent == 0 || size <= MemoryBudget.SMALL_BYTES;
            return memory.admits(size)
                    && (mayUseLastQuarter
                            || budget.used(Purpose.OUTPUT) + size
                                    <= budget.limit(Purpose.OUTPUT) / 4 * 3);
        }

        /** Counts a new reply. What the client has read meanwhile is subtracted at the end of the event loop turn. */
        void grew(long extraBytes) {
            if (!released) {
                lastProgressAt = unsent == 0 ? clock.getAsLong() : lastProgressAt;
                unsent += extraBytes;
                memory.add(extraBytes);
            }
        }

        /** Updates the count after output was written or sent. */
        void count() {
            if (released) {
                return;
            }
            long sentNow = connection.sentBytes();
            if (sentNow > sentBytes || unsent == 0 && !isWaiting) {
                sentBytes = sentNow;
                lastProgressAt = clock.getAsLong();
            }
            long unsentNow = responder.unsentBytes();
            memory.add(unsentNow - unsent + connection.readAheadBytes() - readAhead);
            readAhead = connection.readAheadBytes();
            unsent = unsentNow;
            if (isWaiting == (unsent > 0 || hasInputBehindWait())) {
                return;
            }
            isWaiting = !isWaiting;
            if (isWaiting) {
                waiting.add(this);
            } else {
                waiting.remove(this);
                // This is the only place that resumes a connection that paused because of unsent
                // output, once that output is gone.
                connection.checkResume();
            }
        }

        private void close() {
            String cause = hasInputBehindWait() ? "it is blocked" : "it does not read its replies";
            String pipeline = readAhead == 0
                    ? ""
                    : "; " + (readAhead >> 20)
                            + " MiB of its pipeline were not executed. Send shorter pipelines, or raise the heap";
            release();
            budget.countRefusal();
            connection.closeNow(cause + ", and other clients need the memory" + pipeline);
        }

        /** From now on, no reply is refused. */
        void useServerLimits() {
            isServer = true;
        }

        void release() {
            released = true;
            memory.release(unsent + readAhead);
            unsent = 0;
            readAhead = 0;
            waiting.remove(this);
        }
    }
}
