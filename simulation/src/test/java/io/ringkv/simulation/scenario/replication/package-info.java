/** Scenarios for replicas that lag behind, lose data or differ. */
@NullMarked
package io.ringkv.simulation.scenario.replication;

import org.jspecify.annotations.NullMarked;
