/** The settings that are drawn at random from a seed: the cluster, the network, the workload and the faults. */
@NullMarked
package io.ringkv.simulation.settings;

import org.jspecify.annotations.NullMarked;
