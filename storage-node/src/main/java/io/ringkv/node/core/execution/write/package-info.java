/** Writes and multi-key operations on the primary, from admission to the slot's log. */
@NullMarked
package io.ringkv.node.core.execution.write;

import org.jspecify.annotations.NullMarked;
