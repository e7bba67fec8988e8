package io.ringkv.node.core.storage.rows;

import io.ringkv.hashing.Slots;
import io.ringkv.redis.command.KeyScan;

/**
 * The numbers that stand for keys as SCAN cursors. A cursor has 53 bits, because some clients keep it in a double.
 * From the top, these are 50 bits for the key, the pass of the scan, and a zero. In database 0 the key's bits start with its
 * slot, and the rest is its hash.
 */
public final class ScanCursor {
    public static final int FIRST_PASS = 1;

    /** A scan starts again if the key of its cursor is lost. The limit keeps it from doing so for ever. */
    private static final int LAST_PASS = 3;

    private static final int BITS = 53;
    private static final int KEY_SHIFT = 3;
    private static final int SLOT_SHIFT = BITS - Integer.numberOfTrailingZeros(Slots.COUNT);

    private ScanCursor() {}

    public static long of(int slot, byte[] key, int pass) {
        long hash = new Key(slot, key).hash();
        long bits = Slots.databaseOf(slot) == 0
                ? (long) slot << SLOT_SHIFT | hash >>> Long.SIZE - SLOT_SHIFT
                : hash >>> Long.SIZE - BITS;
        return bits >>> KEY_SHIFT << KEY_SHIFT | (long) pass << 1;
    }

    public static boolean isValid(long cursor) {
        return (cursor & 1) == 0 && cursor >>> BITS == 0;
    }

    public static int slotOf(long cursor, int database) {
        return database == 0 ? (int) (cursor >>> SLOT_SHIFT) : Slots.of(database, new byte[0]);
    }

    public static int passOf(long cursor) {
        return cursor > KeyScan.MADE_UP_CURSOR_MAX
                ? Math.max(FIRST_PASS, (int) (cursor >>> 1 & LAST_PASS))
                : FIRST_PASS;
    }

    public static boolean mayStartAgain(long cursor) {
        return passOf(cursor) < LAST_PASS;
    }

    public static boolean standsFor(long cursor, int slot, byte[] key) {
        return cursor == of(slot, key, passOf(cursor));
    }
}
