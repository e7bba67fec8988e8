package io.ringkv.node.core.storage.rows;

import io.ringkv.model.record.Row;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows of the batch that has not been written to the store yet. Lookups are rare, because the cache is checked
 * first. So the rows are appended to a list, and the map is built lazily.
 */
final class UnwrittenRows {
    private final List<Key> keys = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private Map<Key, Row> byKey = new LinkedHashMap<>();

    void add(Key key, Row row) {
        keys.add(key);
        rows.add(row);
    }

    @Nullable
    Row find(Key key) {
        return byKey().get(key);
    }

    void remove(Key key) {
        byKey().remove(key);
    }

    private Map<Key, Row> byKey() {
        for (int i = 0; i < keys.size(); i++) {
            byKey.put(keys.get(i), rows.get(i));
        }
        keys.clear();
        rows.clear();
        return byKey;
    }

    void clear() {
        keys.clear();
        rows.clear();
        if (!byKey.isEmpty()) {
            // Clearing a map takes as long as the largest batch that it ever had.
            byKey = new LinkedHashMap<>();
        }
    }
}
