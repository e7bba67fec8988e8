/** State that the shards of a process share, so that its memory does not grow with their number. It does no IO. */
@NullMarked
package io.ringkv.node.shared;

import org.jspecify.annotations.NullMarked;
