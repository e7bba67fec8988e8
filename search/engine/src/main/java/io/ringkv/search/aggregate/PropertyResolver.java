package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespException;

/** Finds the properties that a step names. */
@FunctionalInterface
interface PropertyResolver {
    /** Returns the number of the property in a {@link ResultRow}. Throws if no row can have it. */
    int resolve(String name) throws RespException;
}
