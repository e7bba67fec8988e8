/** Runs an operation outside the event loop, reads its rows for it, and kills it on request. */
@NullMarked
package io.ringkv.node.core.execution.background;

import org.jspecify.annotations.NullMarked;
