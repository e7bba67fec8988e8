/** The simulated environment: time, machines, network, disks and the coordinators' log. */
@NullMarked
package io.ringkv.simulation.world;

import org.jspecify.annotations.NullMarked;
