package io.ringkv.node.core.config;

import java.util.Locale;

/** Which keys a full store evicts to make space. The policy names are those of Redis. */
public enum Eviction {
    /** None: puts are refused while the store is full. */
    NOEVICTION,
    /** The least recently used keys. */
    ALLKEYS_LRU,
    /** The least recently used keys that have a TTL. */
    VOLATILE_LRU,
    /** The keys with the shortest remaining TTL. */
    VOLATILE_TTL;

    /** Returns the name as options and Redis clients write it. */
    public String optionName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
