/** Runs with random workloads and faults. Tests run in alphabetical order, so these follow the scenarios. */
@NullMarked
package io.ringkv.simulation.seeds;

import org.jspecify.annotations.NullMarked;
