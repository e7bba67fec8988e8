/** The link to the coordinator: registration, heartbeats, the pulse and the feed of views. */
@NullMarked
package io.ringkv.node.core.cluster.coordinator;

import org.jspecify.annotations.NullMarked;
