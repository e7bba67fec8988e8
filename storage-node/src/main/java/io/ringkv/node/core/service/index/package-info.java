/** Keeps this shard's search indexes up to date with its rows, in all slots that it stores. */
@NullMarked
package io.ringkv.node.core.service.index;

import org.jspecify.annotations.NullMarked;
