/** Appends entries to a slot's log, streams them to the followers, and publishes their messages once they are committed. */
@NullMarked
package io.ringkv.node.core.execution.append;

import org.jspecify.annotations.NullMarked;
