/** The faults that a run injects, and their healing. */
@NullMarked
package io.ringkv.simulation.fault;

import org.jspecify.annotations.NullMarked;
