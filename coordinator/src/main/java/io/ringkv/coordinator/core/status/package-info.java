/** Queries about the health of the cluster. */
@NullMarked
package io.ringkv.coordinator.core.status;

import org.jspecify.annotations.NullMarked;
