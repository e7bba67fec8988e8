package io.ringkv.model.message;

import java.nio.ByteBuffer;

/**
 * What a connection subscribes to.
 *
 * @param name shared, so nobody may change its content or position
 */
public record Topic(Kind kind, ByteBuffer name) {
    public static final Topic MONITOR = new Topic(Kind.MONITOR, new byte[0]);

    /** Nodes exchange the ordinals, so new kinds go last. */
    public enum Kind {
        CHANNEL,
        PATTERN,
        SHARD_CHANNEL,
        /** The invalidations of all keys with a prefix, for {@code CLIENT TRACKING} in broadcast mode. */
        KEY_PREFIX,
        MONITOR
    }

    public Topic(Kind kind, byte[] name) {
        this(kind, ByteBuffer.wrap(name));
    }

    @SuppressWarnings("ByteBufferBackingArray") // The buffer wraps a whole array.
    public byte[] bytes() {
        return name.array();
    }
}
