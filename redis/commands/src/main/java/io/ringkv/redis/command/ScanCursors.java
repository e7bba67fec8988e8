package io.ringkv.redis.command;

import io.ringkv.redis.wire.RespException;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** The keys of the last cursors that a {@code SCAN} in a transaction or script has returned. A cursor is a key's hash. */
final class ScanCursors {
    private static final int CURSORS_MAX = 64;

    /** Lua prints numbers with 14 digits, so a script gets only these bits. */
    private static final long SCRIPT_BITS = (1L << 46) - 1;

    /** An operation may be evaluated several times, each with the same cursor. */
    private static final int RESTARTS_MAX = 100;

    private final Map<Long, byte[]> keys = new LinkedHashMap<>();

    /** How often each of the last cursors without a key has restarted a scan. */
    private final Map<Long, Integer> restarts = new LinkedHashMap<>();

    /** Returns the cursor that continues after this key. */
    long after(byte[] key, KeyStore store, boolean inScript) {
        long cursor = store.cursorOf(key);
        remember(cursor & SCRIPT_BITS, key);
        return inScript ? cursor & SCRIPT_BITS : cursor;
    }

    private void remember(long hash, byte[] key) {
        keys.put(hash, key);
        restarts.remove(hash);
        dropOldest(keys);
    }

    private static void dropOldest(Map<Long, ?> cursors) {
        if (cursors.size() > CURSORS_MAX) {
            cursors.remove(cursors.keySet().iterator().next());
        }
    }

    /**
     * A scan that deletes its keys may restart on every page, and still ends. Only one that returns to the same lost cursor
     * makes no progress.
     */
    private void countRestart(long hash) throws RespException {
        if (restarts.getOrDefault(hash, 0) == RESTARTS_MAX) {
            throw new RespException("ERR " + KeyScan.POSITION_LOST);
        }
        if (hash > KeyScan.MADE_UP_CURSOR_MAX) {
            restarts.merge(hash, 1, Integer::sum);
            dropOldest(restarts);
        }
    }

    /**
     * Returns where the page of a cursor starts. The key of an unknown cursor is searched for. If it is gone, the scan starts
     * again, because it may repeat keys but not skip any.
     */
    byte[] startOf(long cursor, KeyFilter filter, KeyStore store, boolean inScript)
            throws RespException {
        byte[] prefix = filter.prefix();
        long hash = cursor & SCRIPT_BITS;
        if (cursor != 0 && !keys.containsKey(hash)) {
            byte[] start = inScript ? null : store.startOfPage(cursor);
            if (start != null) {
                if (start.length == 0) {
                    countRestart(hash);
                }
                return Arrays.compareUnsigned(start, prefix) < 0 ? prefix : start;
            }
            store.forEachPossibleKey(filter, prefix, key -> {
                store.spend(1);
                boolean isFound = (store.cursorOf(key) & SCRIPT_BITS) == hash;
                if (isFound) {
                    remember(hash, key);
                }
                return !isFound;
            });
        }
        byte[] last = keys.get(hash);
        if (last == null) {
            countRestart(hash);
        }
        return last == null || Arrays.compareUnsigned(last, prefix) < 0
                ? prefix
                : Arrays.copyOf(last, last.length + 1);
    }
}
