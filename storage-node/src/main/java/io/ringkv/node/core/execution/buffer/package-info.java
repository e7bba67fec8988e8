/** Evaluates a multi-key operation against the rows of its keys, before any of its changes is written. */
@NullMarked
package io.ringkv.node.core.execution.buffer;

import org.jspecify.annotations.NullMarked;
