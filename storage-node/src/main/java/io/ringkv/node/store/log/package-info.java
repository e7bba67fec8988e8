/** The log store: an append-only log on disk, with an in-memory index of row locations. */
@NullMarked
package io.ringkv.node.store.log;

import org.jspecify.annotations.NullMarked;
