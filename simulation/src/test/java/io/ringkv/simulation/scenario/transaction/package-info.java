/** Scenarios for commands and transactions on several slots. */
@NullMarked
package io.ringkv.simulation.scenario.transaction;

import org.jspecify.annotations.NullMarked;
