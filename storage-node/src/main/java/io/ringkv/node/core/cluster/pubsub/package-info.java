/** Pub/sub across the cluster. Every node knows all subscriptions, and sends a message only to the nodes that have subscribers. */
@NullMarked
package io.ringkv.node.core.cluster.pubsub;

import org.jspecify.annotations.NullMarked;
