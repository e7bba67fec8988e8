/** State that the shards of a process share. It does no IO. */
@NullMarked
package io.ringkv.node.shared;

import org.jspecify.annotations.NullMarked;
