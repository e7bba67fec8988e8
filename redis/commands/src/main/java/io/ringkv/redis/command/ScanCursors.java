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

    private final Map<Long, byte[]> keys = new LinkedHashMap<>();

    /** Returns the cursor that continues after this key. */
    long after(byte[] key, KeyStore store, boolean inScript) {
        long cursor = store.cursorOf(key);
        remember(cursor & SCRIPT_BITS, key);
        return inScript ? cursor & SCRIPT_BITS : cursor;
    }

    private void remember(long hash, byte[] key) {
        keys.put(hash, key);
        if (keys.size() > CURSORS_MAX) {
            keys.remove(keys.keySet().iterator().next());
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
        return last == null || Arrays.compareUnsigned(last, prefix) < 0
                ? prefix
                : Arrays.copyOf(last, last.length + 1);
    }
}
