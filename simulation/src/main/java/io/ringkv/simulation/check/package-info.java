/**
 * The invariants that must hold after every event of a run. Each is a class that observes the rows that nodes store and
 * the replies that they send.
 */
@NullMarked
package io.ringkv.simulation.check;

import org.jspecify.annotations.NullMarked;
