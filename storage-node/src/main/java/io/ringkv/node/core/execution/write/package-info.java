/** Evaluates commands and writes on the primary, and appends their changes to the slot's log. */
@NullMarked
package io.ringkv.node.core.execution.write;

import org.jspecify.annotations.NullMarked;
