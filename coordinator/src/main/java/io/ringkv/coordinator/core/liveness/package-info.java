/** The liveness of nodes: which are DOWN, and to which replicas their slots fail over. */
@NullMarked
package io.ringkv.coordinator.core.liveness;

import org.jspecify.annotations.NullMarked;
