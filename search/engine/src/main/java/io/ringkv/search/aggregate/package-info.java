/** The expressions and steps of {@code FT.AGGREGATE}. */
@NullMarked
package io.ringkv.search.aggregate;

import org.jspecify.annotations.NullMarked;
