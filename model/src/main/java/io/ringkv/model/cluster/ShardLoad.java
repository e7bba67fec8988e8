package io.ringkv.model.cluster;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

/**
 * A shard's load in the last second, as its heartbeats report it.
 *
 * @param transactions the cross-slot transactions of database 0, and the changes of slot in its ordered pipelines
 * @param otherRequests the other requests of database 0
 */
public record ShardLoad(long transactions, long otherRequests, long cpuPercent) {
    public static final ShardLoad NONE = new ShardLoad(0, 0, 0);

    public static ShardLoad of(Request heartbeat) {
        return new ShardLoad(
                heartbeat.longOption(Option.TRANSACTION_RATE, 0),
                heartbeat.longOption(Option.REQUEST_RATE, 0),
                heartbeat.longOption(Option.CPU_PERCENT, 0));
    }

    public void addTo(Request.Builder heartbeat) {
        if (!equals(NONE)) {
            heartbeat
                    .option(Option.TRANSACTION_RATE, transactions)
                    .option(Option.REQUEST_RATE, otherRequests)
                    .option(Option.CPU_PERCENT, cpuPercent);
        }
    }
}
