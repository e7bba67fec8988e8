package io.ringkv.node.core.storage.rows;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Formats;
import io.ringkv.redis.command.KeyScan;

/**
 * The numbers that stand for keys as SCAN cursors. A cursor has 53 bits, because some clients keep it in a double.
 * From the top, these are 50 bits for the key, the pass of the scan, and a zero. In database 0 the key's bits start with its
 * slot, and the rest is its hash.
 *
 * <p>Clusters before format 5 issue long cursors, which are odd: the slot, and 48 bits of the hash.
 */
public final class ScanCursor {
    public static final int FIRST_PASS = 1;

    /** A scan starts again if the key of its cursor is lost. The limit keeps it from doing so for ever. */
    private static final int LAST_PASS = 3;

    private static final int BITS = 53;
    private static final int KEY_SHIFT = 3;
    private static final int SLOT_SHIFT = BITS - Integer.numberOfTrailingZeros(Slots.COUNT);
    private static final int LONG_SLOT_SHIFT = 48;

    private ScanCursor() {}

    public static long of(int slot, byte[] key, int format, int pass) {
        return format < Formats.SHORT_CURSORS
                ? longCursor(slot, key)
                : shortCursor(slot, key, pass);
    }

    private static long longCursor(int slot, byte[] key) {
        return (long) slot << LONG_SLOT_SHIFT
                | new Key(slot, key).hash() >>> Long.SIZE - LONG_SLOT_SHIFT
                | 1;
    }

    private static long shortCursor(int slot, byte[] key, int pass) {
        long hash = new Key(slot, key).hash();
        long bits = Slots.databaseOf(slot) == 0
                ? (long) slot << SLOT_SHIFT | hash >>> Long.SIZE - SLOT_SHIFT
                : hash >>> Long.SIZE - BITS;
        return bits >>> KEY_SHIFT << KEY_SHIFT | (long) pass << 1;
    }

    public static boolean isShort(long cursor) {
        return (cursor & 1) == 0;
    }

    /** A long cursor that a client has rounded is even, and so is not valid. */
    public static boolean isValid(long cursor, int database) {
        if (isShort(cursor)) {
            return cursor >>> BITS == 0;
        }
        int slot = slotOf(cursor, database);
        return slot < Slots.ALL && Slots.databaseOf(slot) == database;
    }

    public static int slotOf(long cursor, int database) {
        if (!isShort(cursor)) {
            return (int) (cursor >>> LONG_SLOT_SHIFT);
        }
        return database == 0 ? (int) (cursor >>> SLOT_SHIFT) : Slots.of(database, new byte[0]);
    }

    public static int passOf(long cursor) {
        return isShort(cursor) && cursor > KeyScan.MADE_UP_CURSOR_MAX
                ? Math.max(FIRST_PASS, (int) (cursor >>> 1 & LAST_PASS))
                : FIRST_PASS;
    }

    public static boolean mayStartAgain(long cursor) {
        return passOf(cursor) < LAST_PASS;
    }

    public static boolean standsFor(long cursor, int slot, byte[] key) {
        return cursor
                == (isShort(cursor)
                        ? shortCursor(slot, key, passOf(cursor))
                        : longCursor(slot, key));
    }
}
