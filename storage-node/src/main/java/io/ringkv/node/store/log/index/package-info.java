/**
 * The in-memory indexes of the log store: hash pages with the location of each key's newest row, and ordered key lists.
 */
@NullMarked
package io.ringkv.node.store.log.index;

import org.jspecify.annotations.NullMarked;
