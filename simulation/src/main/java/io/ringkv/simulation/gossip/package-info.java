/**
 * Simulates gossip alone, for many more nodes than a full simulation can run. The nodes run the real gossip core, but
 * no data path.
 */
@NullMarked
package io.ringkv.simulation.gossip;

import org.jspecify.annotations.NullMarked;
