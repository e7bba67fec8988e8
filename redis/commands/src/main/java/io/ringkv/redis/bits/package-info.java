/** Bitmaps and HyperLogLogs. Both are strings with the same bytes as in Redis. */
@NullMarked
package io.ringkv.redis.bits;

import org.jspecify.annotations.NullMarked;
