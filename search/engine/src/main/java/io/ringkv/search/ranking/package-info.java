/** Finds the best hits in a snapshot of an index. */
@NullMarked
package io.ringkv.search.ranking;

import org.jspecify.annotations.NullMarked;
