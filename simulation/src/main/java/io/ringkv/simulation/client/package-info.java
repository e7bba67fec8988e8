/** Simulated clients. */
@NullMarked
package io.ringkv.simulation.client;

import org.jspecify.annotations.NullMarked;
