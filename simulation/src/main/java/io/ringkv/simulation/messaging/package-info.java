/** Simulated clients that wait, subscribe and cache, with the checks of what they receive. */
@NullMarked
package io.ringkv.simulation.messaging;

import org.jspecify.annotations.NullMarked;
