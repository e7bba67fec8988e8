/**
 * What this node knows of the other servers, and its connections to them. Each package may use those before it:
 *
 * <ol>
 *   <li>{@code peer}: the view, connections to other nodes, and the cluster clock
 *   <li>{@code coordinator}: registration and heartbeats
 *   <li>{@code gossip}: failure detection between nodes
 *   <li>{@code pubsub}: subscriptions and messages
 * </ol>
 */
@NullMarked
package io.ringkv.node.core.cluster;

import org.jspecify.annotations.NullMarked;
