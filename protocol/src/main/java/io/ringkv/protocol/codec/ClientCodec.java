package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.message.Message;

import org.jspecify.annotations.Nullable;

/** The server's side of one client connection: decodes requests, and encodes their replies in the same protocol. */
public interface ClientCodec {
    /**
     * Returns the next request or refusal, or null if more bytes are needed. Call this method until it returns null.
     * The next call must get the bytes left in the buffer, followed by those that arrived since.
     */
    @Nullable
    Inbound next(ByteBuf in);

    /**
     * Whether decoding is paused: the next request depends on replies that are not written yet, on the memory that
     * those replies free, or on users that are not loaded yet.
     */
    default boolean isPaused() {
        return false;
    }

    /** Whether {@link #next} has returned the last of the requests that a client's command was translated into. */
    default boolean isBetweenCommands() {
        return true;
    }

    /** Whether the last request from {@link #next} was made for a Redis command, instead of being sent by the client. */
    default boolean isPartOfCommand() {
        return false;
    }

    /** Whether a reply needs more requests from {@link #next} even without input, such as that for its next chunk. */
    default boolean isInReply() {
        return false;
    }

    /** Whether a message may be written now: it would neither split a reply nor overtake one that the client expects first. */
    boolean acceptsMessages();

    /** Writes a message for a subscriber. */
    void write(Message message, ByteBuf out);

    /** Writes the reply to the oldest request or refusal that has no reply yet. */
    void write(Reply reply, ByteBuf out);

    /** Returns the reply to a request that was truncated by the end of input, or null if there is none. */
    @Nullable
    Refusal onEndOfInput(ByteBuf in);

    /**
     * Returns the memory used by an incomplete request, an open transaction and large pending commands, excluding the
     * bytes that are still in the buffer.
     */
    long heldBytes();

    /** Returns how much more memory the value that is being received will need. */
    long announcedBytes();

    /** Stops reading, because the process has no memory left for this request. */
    Refusal closeOutOfMemory();

    /** Stops reading, and frees everything held. */
    void close();
}
