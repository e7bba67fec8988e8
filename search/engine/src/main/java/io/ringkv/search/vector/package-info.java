/** Vector types and distances. */
@NullMarked
package io.ringkv.search.vector;

import org.jspecify.annotations.NullMarked;
