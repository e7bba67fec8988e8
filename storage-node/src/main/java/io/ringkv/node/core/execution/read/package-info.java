/** Linearizable reads: a majority, or a lease, confirms that this node is still the primary. */
@NullMarked
package io.ringkv.node.core.execution.read;

import org.jspecify.annotations.NullMarked;
