package io.ringkv.node.core.config;

import io.ringkv.model.settings.Eviction;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;

import java.util.Objects;

/**
 * The size limit for a node's rows, including its replicas of other primaries' slots.
 *
 * @param bytesMax {@link Long#MAX_VALUE} for no limit
 */
public record StoreLimit(long bytesMax, Eviction eviction) {
    public static final StoreLimit NONE = new StoreLimit(Long.MAX_VALUE, Eviction.NOEVICTION);

    public boolean isLimited() {
        return bytesMax != Long.MAX_VALUE;
    }

    /**
     * Returns this limit of a node's options, as the cluster's settings override it.
     *
     * @param isInMemory whether the store has a fixed part of the heap, which no setting can enlarge
     */
    public StoreLimit with(Settings settings, boolean isInMemory) {
        if (settings.isLoading()) {
            // Keys that Redis has held must not be evicted while they are loaded.
            return new StoreLimit(bytesMax, Eviction.NOEVICTION);
        }
        long wanted = settings.orElse(Setting.MAXMEMORY, bytesMax).number(Setting.MAXMEMORY);
        long bytes = wanted == 0 ? Long.MAX_VALUE : wanted;
        String policy = settings.find(Setting.MAXMEMORY_POLICY);
        return new StoreLimit(
                isInMemory ? Math.min(bytes, bytesMax) : bytes,
                policy == null ? eviction : Objects.requireNonNull(Eviction.named(policy)));
    }
}
