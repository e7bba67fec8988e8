package io.ringkv.model.keys;

import io.ringkv.protocol.record.ValueType;

import java.util.ArrayList;
import java.util.List;

/** Groups the commands that rebuild one collection into {@link CollectionPart}s that are cheap to write. */
public final class PartBuilder {
    /** The size at which a part is full. A command should not be much longer. */
    public static final int BYTES = 64 << 10;

    /** Counted for each word, so that a part of short elements has a few thousand of them. */
    public static final int WORD_BYTES = 16;

    /** The replies to all commands must fit under one request id. */
    public static final int COMMANDS_MAX = 250;

    /** Fewer zeros within a string are cheaper to write than another command. */
    public static final int HOLE_BYTES_MIN = 256;

    private final byte[] key;
    private final ValueType type;
    private final long expiryMs;
    private final List<List<byte[]>> commands = new ArrayList<>();
    private long bytes;
    private long built;

    public PartBuilder(byte[] key, ValueType type, long expiryMs) {
        this.key = key;
        this.type = type;
        this.expiryMs = expiryMs;
    }

    /** @param command its words without the key */
    public void add(List<byte[]> command) {
        commands.add(command);
        for (byte[] word : command) {
            bytes += WORD_BYTES + word.length;
        }
    }

    public boolean isEmpty() {
        return commands.isEmpty();
    }

    public boolean isFull() {
        return bytes >= BYTES || commands.size() >= COMMANDS_MAX;
    }

    /** Returns the commands added so far as the next part. */
    public CollectionPart build(boolean more) {
        CollectionPart part = new CollectionPart(key, type, expiryMs, ++built, more, commands);
        commands.clear();
        bytes = 0;
        return part;
    }
}
