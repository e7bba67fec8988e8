/** The definitions of search indexes, as the coordinators store them. Only storage nodes understand their schemas. */
@NullMarked
package io.ringkv.model.index;

import org.jspecify.annotations.NullMarked;
