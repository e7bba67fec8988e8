/** Stores the documents of an index in Lucene's files. Queries and scores are not Lucene's. */
@NullMarked
package io.ringkv.search.lucene;

import org.jspecify.annotations.NullMarked;
