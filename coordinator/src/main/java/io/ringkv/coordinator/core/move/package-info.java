/** Moves of slots from their current nodes to those of the target placement. */
@NullMarked
package io.ringkv.coordinator.core.move;

import org.jspecify.annotations.NullMarked;
