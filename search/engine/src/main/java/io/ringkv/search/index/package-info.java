/** What an index must store for queries, and an implementation that scans its documents. */
@NullMarked
package io.ringkv.search.index;

import org.jspecify.annotations.NullMarked;
