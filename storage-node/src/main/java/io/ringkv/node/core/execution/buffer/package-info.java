/** The rows that a command, script or batch has read and written, before any of its changes is committed. */
@NullMarked
package io.ringkv.node.core.execution.buffer;

import org.jspecify.annotations.NullMarked;
