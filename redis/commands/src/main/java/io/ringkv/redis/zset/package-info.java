/** The commands on sorted sets. */
@NullMarked
package io.ringkv.redis.zset;

import org.jspecify.annotations.NullMarked;
