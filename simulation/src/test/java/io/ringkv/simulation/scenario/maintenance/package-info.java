/** Scenarios for expiry, eviction, and freeing space and memory. */
@NullMarked
package io.ringkv.simulation.scenario.maintenance;

import org.jspecify.annotations.NullMarked;
