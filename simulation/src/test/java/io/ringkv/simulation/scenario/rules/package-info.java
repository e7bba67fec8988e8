/** For each safety rule, a schedule that fails if the rule is disabled. */
@NullMarked
package io.ringkv.simulation.scenario.rules;

import org.jspecify.annotations.NullMarked;
