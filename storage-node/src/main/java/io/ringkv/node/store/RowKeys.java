package io.ringkv.node.store;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowSpace;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * Maps rows to RocksDB's one ordered key space: [space 1 byte][slot 2 bytes, big endian][key]. Each slot is one
 * contiguous range.
 */
public final class RowKeys {
    static final int SLOTS = Slots.ALL;

    private static final int PREFIX_BYTES = 3;
    private static final byte[] NO_KEY = {};

    /** The prefixes of the key lists. Like the numbers of the row spaces, they are part of the format on disk. */
    private static final byte KEY_LIST = 4;

    private static final byte KEY_LIST_BY_DATABASE = 5;

    private RowKeys() {}

    public static byte[] of(RowSpace space, int slot, byte[] key) {
        return build(space, slot, key, PREFIX_BYTES + key.length);
    }

    /** Returns the smallest stored key after this one. */
    private static byte[] after(RowSpace space, int slot, byte[] key) {
        return build(space, slot, key, PREFIX_BYTES + key.length + 1);
    }

    /** Returns the start of the keys strictly after this one; null means the start of the slot. */
    public static byte[] begin(RowSpace space, int slot, byte @Nullable [] afterKey) {
        return afterKey == null
                ? build(space, slot, NO_KEY, PREFIX_BYTES)
                : after(space, slot, afterKey);
    }

    /** Returns a bound after every key of the slot. */
    public static byte[] end(RowSpace space, int slot) {
        checkSlot(slot);
        int next = slot + 1;
        return new byte[] {number(space), (byte) (next >>> 8), (byte) next};
    }

    /** Returns a bound after every slot of the space. */
    public static byte[] end(RowSpace space) {
        return new byte[] {(byte) (number(space) + 1)};
    }

    /**
     * Returns the stored form of a key list entry. These entries are apart from the rows, in key order for each
     * database.
     */
    public static byte[] keyListEntry(int database, byte[] key) {
        byte[] begin = database == 0
                ? new byte[] {KEY_LIST}
                : new byte[] {KEY_LIST_BY_DATABASE, (byte) database};
        byte[] stored = Arrays.copyOf(begin, begin.length + key.length);
        System.arraycopy(key, 0, stored, begin.length, key.length);
        return stored;
    }

    /** Returns a bound after every entry of the database's key list. */
    public static byte[] endOfKeyList(int database) {
        return database == 0
                ? new byte[] {KEY_LIST + 1}
                : new byte[] {KEY_LIST_BY_DATABASE, (byte) (database + 1)};
    }

    public static byte[] keyOfKeyListEntry(byte[] stored) {
        return Arrays.copyOfRange(stored, stored[0] == KEY_LIST ? 1 : 2, stored.length);
    }

    public static int slotOf(byte[] stored) {
        return (stored[1] & 0xff) << 8 | stored[2] & 0xff;
    }

    public static byte[] keyOf(byte[] stored) {
        return Arrays.copyOfRange(stored, PREFIX_BYTES, stored.length);
    }

    public static void checkSlot(int slot) {
        if (slot < 0 || slot >= SLOTS) {
            throw new IllegalArgumentException("no such slot: " + slot);
        }
    }

    private static byte[] build(RowSpace space, int slot, byte[] key, int length) {
        checkSlot(slot);
        byte[] stored = new byte[length];
        stored[0] = number(space);
        stored[1] = (byte) (slot >>> 8);
        stored[2] = (byte) slot;
        System.arraycopy(key, 0, stored, PREFIX_BYTES, key.length);
        return stored;
    }

    /** These numbers are part of the format on disk and must never change. */
    private static byte number(RowSpace space) {
        return switch (space) {
            case DATA -> 1;
            case REQUEST -> 2;
            case SLOT -> 3;
            case TOMBSTONE -> 6;
            case COPY -> 7;
            case DELTA -> 8;
        };
    }
}
