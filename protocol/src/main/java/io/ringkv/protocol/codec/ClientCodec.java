package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

/** A server's side of one connection: finds requests in its bytes, and writes their replies in the same protocol. */
public interface ClientCodec {
    /**
     * Returns the next request or refusal, or null if more bytes are needed. Call this method until it returns null.
     * The next call must get the bytes left in the buffer, followed by those that arrived since.
     */
    @Nullable
    Inbound next(ByteBuf in);

    /** Whether the next request depends on replies that are not written yet, on the memory that those free, or on users
     * that are not known yet. */
    default boolean waits() {
        return false;
    }

    /** Whether {@link #next} has returned the last of the requests that a client's command became. */
    default boolean isBetweenCommands() {
        return true;
    }

    /** Writes the reply to the oldest request or refusal that has none. */
    void write(Reply reply, ByteBuf out);

    /** Returns the answer to a request that the end of the connection cut off, or null if there is none. */
    @Nullable
    Refusal ended(ByteBuf in);

    /** Returns the memory of an incomplete request, an open transaction and large unanswered commands, without the bytes
     * that are still in the buffer. */
    long heldBytes();

    /** Stops reading, because the process has no memory left for this request. */
    Refusal closeForWantOfRoom();

    /** Stops reading, and frees everything held. */
    void close();
}
