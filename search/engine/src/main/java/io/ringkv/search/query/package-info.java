/** The query language of {@code FT.SEARCH}, and the documents of a segment that match a query. */
@NullMarked
package io.ringkv.search.query;

import org.jspecify.annotations.NullMarked;
