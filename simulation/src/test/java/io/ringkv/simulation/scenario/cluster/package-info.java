/** Scenarios for failover, membership and placement. */
@NullMarked
package io.ringkv.simulation.scenario.cluster;

import org.jspecify.annotations.NullMarked;
