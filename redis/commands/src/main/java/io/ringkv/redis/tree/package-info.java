/** A counted B+tree whose pages are stored as rows. Every collection type is built from it. */
@NullMarked
package io.ringkv.redis.tree;

import org.jspecify.annotations.NullMarked;
