/** Evaluates the operations of a primary, and commits their results. */
@NullMarked
package io.ringkv.node.core.execution.write;

import org.jspecify.annotations.NullMarked;
