/** Gossip between nodes, which spreads suspicions and epochs with or without a coordinator. */
@NullMarked
package io.ringkv.node.core.cluster.gossip;

import org.jspecify.annotations.NullMarked;
