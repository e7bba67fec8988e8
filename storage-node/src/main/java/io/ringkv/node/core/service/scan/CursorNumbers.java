package io.ringkv.node.core.service.scan;

import io.ringkv.hashing.Slots;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.storage.rows.ScanCursor;
import io.ringkv.protocol.keys.KeyText;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The keys of the numeric SCAN cursors that this shard has issued; Redis clients accept no other cursors. For a cursor
 * that it does not know, a shard asks the others, and the slot's primary searches for the key.
 */
final class CursorNumbers {
    private static final int BYTES_MAX = 4 << 20;
    private static final int ENTRY_BYTES = 100;

    private final Map<Long, byte[]> keys = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    static boolean hasNumericCursor(ScanRequest request) {
        String cursor = request.page().cursor();
        return cursor != null
                && !cursor.isEmpty()
                && cursor.charAt(0) == KeyText.NUMERIC_CURSOR_PREFIX;
    }

    /** Returns 0 for the start of a scan, and for a request whose cursor is not numeric. */
    static long numberIn(ScanRequest request) {
        String cursor = request.page().cursor();
        if (cursor == null || !hasNumericCursor(request)) {
            return 0;
        }
        int end = cursor.indexOf(KeyText.NUMERIC_CURSOR_PREFIX, 1);
        try {
            long number = Long.parseLong(cursor, 1, end < 0 ? cursor.length() : end, 10);
            if (ScanCursor.isValid(number)) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported by the exception below.
        }
        throw new IllegalArgumentException(
                "no SCAN of this database has returned the cursor " + cursor);
    }

    /** Returns the cursor that resumes a primary's search for the number after this key. */
    static String after(long number, byte[] lastScannedKey) {
        return KeyText.NUMERIC_CURSOR_PREFIX
                + Long.toString(number)
                + KeyText.NUMERIC_CURSOR_PREFIX
                + KeyText.of(lastScannedKey);
    }

    /** Returns the key after which the search for the number resumes; null to start at the first key. */
    static byte @Nullable [] resumeKeyIn(ScanRequest request) {
        String cursor = String.valueOf(request.page().cursor());
        int end = cursor.indexOf(KeyText.NUMERIC_CURSOR_PREFIX, 1);
        return end < 0 ? null : KeyText.parse(cursor.substring(end + 1));
    }

    long numberOf(int database, byte[] key, int pass) {
        long number = ScanCursor.of(Slots.of(database, key), key, pass);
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
