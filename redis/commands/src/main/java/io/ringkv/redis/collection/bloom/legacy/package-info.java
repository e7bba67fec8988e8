/** The layout of the Bloom filters that release 0.4.0 has created. */
@NullMarked
package io.ringkv.redis.collection.bloom.legacy;

import org.jspecify.annotations.NullMarked;
