/** The simulated cluster: real cores on simulated machines. */
@NullMarked
package io.ringkv.simulation.cluster;

import org.jspecify.annotations.NullMarked;
