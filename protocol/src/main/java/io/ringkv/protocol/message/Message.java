package io.ringkv.protocol.message;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/** Something that a node sends to subscribers, without their request. Immutable; its arrays are shared. */
public final class Message {
    /** The memory of a queued message besides its arrays. */
    public static final int OVERHEAD_BYTES = 96;

    private static final byte[] EMPTY = {};

    /** Nodes exchange the ordinals, so new kinds go last. */
    public enum Kind {
        PUBLISHED,
        SHARD_PUBLISHED,
        /** A keyspace notification. Clients receive it like a published message. */
        KEY_EVENT,
        /** The channel is a key that has changed. The payload is empty, its writer's id, or * if all keys may have changed. */
        INVALIDATION,
        /** The payload describes a command. */
        MONITORED
    }

    private final Kind kind;
    private final byte[] channel;
    private final byte[] payload;
    private final byte @Nullable [] pattern;

    public Message(Kind kind, byte[] channel, byte[] payload) {
        this(kind, channel, payload, null);
    }

    private Message(Kind kind, byte[] channel, byte[] payload, byte @Nullable [] pattern) {
        this.kind = kind;
        this.channel = channel;
        this.payload = payload;
        this.pattern = pattern;
    }

    /** @param writer the id of the client that must not be told; 0 for none */
    public static Message invalidation(byte[] key, long writer) {
        return new Message(
                Kind.INVALIDATION,
                key,
                writer == 0
                        ? EMPTY
                        : ByteBuffer.allocate(Long.BYTES).putLong(writer).array());
    }

    /** Returns the id of the client that must not get this invalidation; 0 for none. */
    public long writer() {
        return payload.length == Long.BYTES ? ByteBuffer.wrap(payload).getLong() : 0;
    }

    public static Message invalidationOfAllKeys() {
        return new Message(Kind.INVALIDATION, EMPTY, new byte[] {'*'});
    }

    public boolean invalidatesAllKeys() {
        return kind == Kind.INVALIDATION && payload.length == 1;
    }

    public static Message monitored(byte[] line) {
        return new Message(Kind.MONITORED, EMPTY, line);
    }

    /** Returns the message as the subscribers of a pattern get it. */
    public Message matchedBy(byte[] subscribed) {
        return new Message(kind, channel, payload, subscribed);
    }

    public Kind kind() {
        return kind;
    }

    public byte[] channel() {
        return channel;
    }

    public byte[] payload() {
        return payload;
    }

    public byte @Nullable [] pattern() {
        return pattern;
    }

    public boolean isNotification() {
        return kind == Kind.KEY_EVENT;
    }

    /** Returns the memory that the message takes in a queue. */
    public long bytes() {
        return (long) OVERHEAD_BYTES + channel.length + payload.length;
    }
}
