/** Scenarios for commands and scripts, above all large ones. */
@NullMarked
package io.ringkv.simulation.scenario.command;

import org.jspecify.annotations.NullMarked;
