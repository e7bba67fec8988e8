/** The fixtures of the scenarios, each of which drives a simulated cluster through a fixed schedule. */
@NullMarked
package io.ringkv.simulation.scenario;

import org.jspecify.annotations.NullMarked;
