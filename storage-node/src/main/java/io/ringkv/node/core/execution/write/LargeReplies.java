package io.ringkv.node.core.execution.write;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.port.Journal;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.command.Args;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The replies to reads that are too long for one message. Such a reply is computed at once, so it is a snapshot. The
 * request gets an error with a cursor, and is repeated with that cursor for each chunk.
 */
public final class LargeReplies {
    private static final long IDLE_NANOS_MAX = 60_000_000_000L;

    /** The limit once any request has lacked memory since the last chunk. */
    private static final long IDLE_NANOS_IN_SHORTAGE = 10_000_000_000L;

    /** A client that reads chunks asks for the first one at once. Other clients never do. */
    private static final long UNREAD_NANOS_MAX = 2_000_000_000L;

    private static final Reply GONE = Reply.error(
                    ErrorCode.OVERLOADED,
                    "the reply was not read in time, and has been dropped; nothing was applied. Try again")
            .with("retry-after", "50ms");

    private static final class Stored {
        final Args command;
        final Deque<byte[]> chunks;
        long usedAt;
        long shortagesSeen;
        boolean isStarted;

        Stored(Args command, List<byte[]> chunks, long now) {
            this.command = command;
            this.chunks = new ArrayDeque<>(chunks);
            this.usedAt = now;
        }

        long bytes() {
            return chunks.stream().mapToLong(chunk -> chunk.length).sum();
        }
    }

    /** By the cursor of their next chunk. */
    private final Map<String, Stored> replies = new LinkedHashMap<>();

    private final Reservation memory;

    private final Journal journal;

    LargeReplies(MemoryAccount account, Journal journal) {
        this.journal = journal;
        this.memory = account.reservation(Purpose.COMMANDS);
    }

    /** Keeps the chunks in the memory that their evaluation has just released, and returns the reply for the request. */
    Reply store(long now, Operation operation, List<byte[]> chunks) {
        Stored reply = new Stored(operation.command().args(), chunks, now);
        memory.add(reply.bytes());
        return withCursor(
                Reply.error(
                        ErrorCode.TOO_LARGE,
                        "the reply has " + reply.bytes()
                                + " bytes, too many for one message. Ask for fewer elements, or use"
                                + " a Redis client, which gets it in chunks"),
                operation,
                reply);
    }

    /** Returns the chunk that the request's cursor names. The command must be the same, which permissions rely on. */
    public Reply next(long now, Operation operation) {
        String cursor = operation.command().cursor();
        Stored reply = replies.get(cursor);
        if (reply == null || !reply.command.equals(operation.command().args())) {
            return GONE;
        }
        replies.remove(cursor);
        reply.usedAt = now;
        reply.shortagesSeen = memory.budget().shortages();
        reply.isStarted = true;
        Reply chunk = Reply.ok().withBlock(reply.chunks.remove());
        memory.release(chunk.blockBytes());
        return reply.chunks.isEmpty() ? chunk : withCursor(chunk, operation, reply);
    }

    private Reply withCursor(Reply reply, Operation operation, Stored rest) {
        String cursor = Long.toHexString(operation.seed());
        replies.put(cursor, rest);
        return reply.with("cursor", cursor);
    }

    /** Drops the replies that are no longer being read. */
    public void tick(long now) {
        replies.values().removeIf(reply -> isAbandoned(now, reply));
        memory.resize(replies.values().stream().mapToLong(Stored::bytes).sum());
    }

    private boolean isAbandoned(long now, Stored reply) {
        long idleNanos = now - reply.usedAt;
        if (!reply.isStarted) {
            return idleNanos > UNREAD_NANOS_MAX;
        }
        boolean isAbandoned = idleNanos
                > (memory.budget().shortages() == reply.shortagesSeen
                        ? IDLE_NANOS_MAX
                        : IDLE_NANOS_IN_SHORTAGE);
        if (isAbandoned) {
            journal.event("a client has not read the last " + (reply.bytes() >> 10)
                    + " KiB of a reply to " + reply.command.name() + " for "
                    + idleNanos / 1_000_000_000
                    + " s; they are dropped, and its connection is closed when it reads on");
        }
        return isAbandoned;
    }
}
