/** Nodes that join, return and leave, and the periodic work of the leader. */
@NullMarked
package io.ringkv.coordinator.core.membership;

import org.jspecify.annotations.NullMarked;
