/** Measures a coordinator with many nodes. The nodes are stubs, and there is no data path. */
@NullMarked
package io.ringkv.simulation.scale;

import org.jspecify.annotations.NullMarked;
