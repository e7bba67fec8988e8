/** The rows of an event loop turn: read through a cache, written as one batch, and acknowledged once durable. */
@NullMarked
package io.ringkv.node.core.storage.rows;

import org.jspecify.annotations.NullMarked;
