package io.ringkv.search.schema;

import io.ringkv.redis.json.JsonSelector;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

/**
 * Where a value is in a key.
 *
 * @param identifier the name of a hash field, or a JSON path
 * @param path null for a hash
 */
public record Location(String identifier, @Nullable JsonSelector path) {
    static Location of(String identifier, boolean isJson) throws RespException {
        return new Location(identifier, isJson ? JsonSelector.parse(identifier) : null);
    }
}
