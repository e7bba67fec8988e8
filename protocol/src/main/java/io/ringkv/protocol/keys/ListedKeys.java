package io.ringkv.protocol.keys;

import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The binary encoding of a batch of keys, used by nodes, the Java library and {@code kv}.
 *
 * <pre>
 *   key length 2 | key | KEY_ONLY 1
 *   key length 2 | key | WITH_VALUE 1 | term 8 | sequence 8 | expiry ms 8 | value length 4 | value
 * </pre>
 */
public final class ListedKeys {
    private static final byte KEY_ONLY = 0;
    private static final byte WITH_VALUE = 1;
    private static final int HEADER_BYTES = 2 + 1;
    private static final int VALUE_HEADER_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private ListedKeys() {}

    public static byte[] encode(List<ListedKey> keys) {
        int length = 0;
        for (ListedKey listed : keys) {
            length += HEADER_BYTES
                    + listed.bytes()
                    + (listed.value() == null ? 0 : VALUE_HEADER_BYTES);
        }
        ByteBuffer to = ByteBuffer.allocate(length);
        for (ListedKey listed : keys) {
            byte[] value = listed.value();
            to.putShort((short) listed.key().length).put(listed.key());
            if (value == null) {
                to.put(KEY_ONLY);
            } else {
                to.put(WITH_VALUE);
                to.putLong(listed.version().term()).putLong(listed.version().sequence());
                to.putLong(listed.expiryMs()).putInt(value.length).put(value);
            }
        }
        return to.array();
    }

    /** Throws an IllegalArgumentException if the block is truncated. */
    public static List<ListedKey> decode(byte[] block) {
        ByteBuffer from = ByteBuffer.wrap(block);
        List<ListedKey> keys = new ArrayList<>();
        try {
            while (from.hasRemaining()) {
                byte[] key = take(from, Short.toUnsignedInt(from.getShort()));
                keys.add(
                        from.get() == KEY_ONLY
                                ? new ListedKey(key, Version.NONE, Row.NEVER, null)
                                : new ListedKey(
                                        key,
                                        new Version(from.getLong(), from.getLong()),
                                        from.getLong(),
                                        take(from, from.getInt())));
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a list of keys is truncated", e);
        }
        return keys;
    }

    private static byte[] take(ByteBuffer from, int length) {
        if (length < 0 || length > from.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] taken = new byte[length];
        from.get(taken);
        return taken;
    }
}
