/** Reads the values of a key, and turns them into terms, numbers and vectors. */
@NullMarked
package io.ringkv.search.document;

import org.jspecify.annotations.NullMarked;
