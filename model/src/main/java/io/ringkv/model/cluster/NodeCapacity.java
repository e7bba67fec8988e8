package io.ringkv.model.cluster;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

/**
 * How much data a node can hold, as the heartbeats of its shards report it.
 *
 * @param bytes the size of keys and rows at which its disk, {@code maxmemory} or index would be full; an estimate
 * @param evicts whether it is a cache, which is meant to be full
 */
public record NodeCapacity(long bytes, boolean evicts) {
    public static final NodeCapacity UNLIMITED = new NodeCapacity(Long.MAX_VALUE, false);

    public static NodeCapacity of(Request heartbeat) {
        return new NodeCapacity(
                heartbeat.longOption(Option.STORE_CAPACITY, Long.MAX_VALUE),
                heartbeat.has(Option.EVICTS));
    }

    public void addTo(Request.Builder heartbeat) {
        if (bytes != Long.MAX_VALUE) {
            heartbeat.option(Option.STORE_CAPACITY, bytes);
        }
        if (evicts) {
            heartbeat.option(Option.EVICTS);
        }
    }
}
