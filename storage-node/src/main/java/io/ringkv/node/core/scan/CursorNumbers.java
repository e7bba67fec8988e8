package io.ringkv.node.core.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.keys.KeyText;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Numeric SCAN cursors, because Redis clients accept no others. A number consists of the slot of the key that it stands
 * for and a part of the key's hash. The node that issued the number caches the key; other nodes have the slot's primary
 * search for it.
 */
final class CursorNumbers {
    private static final int BYTES_MAX = 4 << 20;
    private static final int ENTRY_BYTES = 100;

    private final Map<Long, byte[]> keys = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    static boolean hasNumericCursor(Request request) {
        String cursor = request.option(Option.CURSOR);
        return cursor != null
                && !cursor.isEmpty()
                && cursor.charAt(0) == KeyText.NUMERIC_CURSOR_PREFIX;
    }

    /** Returns 0 for the start of a scan, and for a request whose cursor is not numeric. */
    static long numberIn(Request request) {
        String cursor = request.option(Option.CURSOR);
        if (cursor == null || !hasNumericCursor(request)) {
            return 0;
        }
        int end = cursor.indexOf(KeyText.NUMERIC_CURSOR_PREFIX, 1);
        try {
            long number = Long.parseLong(cursor, 1, end < 0 ? cursor.length() : end, 10);
            if (number == 0 || number > 0 && belongsTo(request.database(), slotOf(number))) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported by the exception below.
        }
        throw new IllegalArgumentException(
                "no SCAN of this database has returned the cursor " + cursor);
    }

    private static boolean belongsTo(int database, int slot) {
        return slot < Slots.ALL && Slots.databaseOf(slot) == database;
    }

    /** Returns the cursor that resumes a primary's search for the number after this key. */
    static String after(long number, byte[] lastScannedKey) {
        return KeyText.NUMERIC_CURSOR_PREFIX
                + Long.toString(number)
                + KeyText.NUMERIC_CURSOR_PREFIX
                + KeyText.of(lastScannedKey);
    }

    /** Returns the key after which the search for the number resumes; null to start at the first key. */
    static byte @Nullable [] resumeKeyIn(Request request) {
        String cursor = String.valueOf(request.option(Option.CURSOR));
        int end = cursor.indexOf(KeyText.NUMERIC_CURSOR_PREFIX, 1);
        return end < 0 ? null : KeyText.parse(cursor.substring(end + 1));
    }

    static int slotOf(long number) {
        return (int) (number >>> Key.CURSOR_HASH_BITS);
    }

    long numberOf(int database, byte[] key) {
        int slot = Slots.of(database, key);
        long number = new Key(slot, key).scanCursor(slot);
        byte[] replaced = keys.put(number, key);
        bytes += key.length + (replaced == null ? ENTRY_BYTES : -replaced.length);
        for (Iterator<byte[]> oldest = keys.values().iterator();
                bytes > BYTES_MAX;
                oldest.remove()) {
            bytes -= ENTRY_BYTES + oldest.next().length;
        }
        return number;
    }

    /** Returns null if this node has not issued the number, or has evicted it. */
    byte @Nullable [] keyOf(long number) {
        return keys.get(number);
    }
}
