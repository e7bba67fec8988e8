/** Bloom filters in Redis' layout, and the chunks in which they are dumped. */
@NullMarked
package io.ringkv.redis.collection.bloom;

import org.jspecify.annotations.NullMarked;
