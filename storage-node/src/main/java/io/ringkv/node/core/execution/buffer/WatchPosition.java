package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.VerbAction;

import org.jspecify.annotations.Nullable;

/** The position in a slot's log after which a watched key must not have changed (rule G7). */
public final class WatchPosition {
    private WatchPosition() {}

    /**
     * Returns the position that a WATCH specifies; null for other requests, and for a query of the current position.
     */
    public static @Nullable Version of(Action action) {
        return action instanceof VerbAction verb ? verb.options().since() : null;
    }

    /**
     * @param purged the slot's purge mark: tombstones up to this version are purged
     * @param newest the key's newest row; a key without a row may have had a tombstone that was purged since
     */
    public static boolean isUnchanged(Version purged, @Nullable Row newest, Version since) {
        Version last = newest == null ? purged : newest.version();
        return last.compareTo(since) <= 0 && (newest == null || !newest.isFlushed());
    }
}
