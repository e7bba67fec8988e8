/** Tests of the interface between a coordinator's core and the replicated log. */
@NullMarked
package io.ringkv.coordinator.port;

import org.jspecify.annotations.NullMarked;
