package io.ringkv.node.core.config;

/**
 * The size limit for a node's rows, including its replicas of other primaries' slots.
 *
 * @param bytesMax {@link Long#MAX_VALUE} for no limit
 */
public record StoreLimit(long bytesMax, Eviction eviction) {
    public static final StoreLimit NONE = new StoreLimit(Long.MAX_VALUE, Eviction.NOEVICTION);
}
