/** Scenarios for what a connection sees: replies, retries, waits and messages. */
@NullMarked
package io.ringkv.simulation.scenario.client;

import org.jspecify.annotations.NullMarked;
