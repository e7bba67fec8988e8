/** Runs the real cores on a virtual clock, network and disk, driven from a seed, and checks the results. */
@NullMarked
package io.ringkv.simulation;

import org.jspecify.annotations.NullMarked;
