/** Sends snapshots to {@code redis-cli --rdb}, and the replication stream to Redis servers that follow the cluster. */
@NullMarked
package io.ringkv.node.server.sync;

import org.jspecify.annotations.NullMarked;
