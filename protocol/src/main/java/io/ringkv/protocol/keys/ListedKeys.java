package io.ringkv.protocol.keys;

import io.ringkv.protocol.record.ValueType;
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
 *   key length 2 | key | COLLECTION 1 | term 8 | sequence 8 | expiry ms 8 | type 4
 * </pre>
 */
public final class ListedKeys {
    private static final byte KEY_ONLY = 0;
    private static final byte WITH_VALUE = 1;
    private static final byte COLLECTION = 2;
    private static final int HEADER_BYTES = 2 + 1;
    private static final int VALUE_HEADER_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private ListedKeys() {}

    public static byte[] encode(List<ListedKey> keys) {
        int length = 0;
        for (ListedKey listed : keys) {
            length += HEADER_BYTES
                    + listed.bytes()
                    + (listed.type() == null ? 0 : VALUE_HEADER_BYTES);
        }
        ByteBuffer to = ByteBuffer.allocate(length);
        for (ListedKey listed : keys) {
            byte[] value = listed.value();
            to.putShort((short) listed.key().length).put(listed.key());
            ValueType type = listed.type();
            if (type == null) {
                to.put(KEY_ONLY);
            } else {
                to.put(value == null ? COLLECTION : WITH_VALUE);
                to.putLong(listed.version().term()).putLong(listed.version().sequence());
                to.putLong(listed.expiryMs());
                if (value == null) {
                    to.putInt(type.ordinal());
                } else {
                    to.putInt(value.length).put(value);
                }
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
                byte kind = from.get();
                keys.add(kind == KEY_ONLY ? ListedKey.of(key) : details(key, kind, from));
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a list of keys is truncated", e);
        }
        return keys;
    }

    private static ListedKey details(byte[] key, byte kind, ByteBuffer from) {
        Version version = new Version(from.getLong(), from.getLong());
        long expiryMs = from.getLong();
        return kind == COLLECTION
                ? new ListedKey(key, version, expiryMs, null, collectionType(from.getInt()))
                : new ListedKey(key, version, expiryMs, take(from, from.getInt()));
    }

    public static ValueType collectionType(int ordinal) {
        if (ordinal < 0 || ordinal >= ValueType.values().length) {
            throw new IllegalArgumentException("a key has a type that this version does not know");
        }
        return ValueType.values()[ordinal];
    }

    public static byte[] take(ByteBuffer from, int length) {
        if (length < 0 || length > from.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] taken = new byte[length];
        from.get(taken);
        return taken;
    }
}
