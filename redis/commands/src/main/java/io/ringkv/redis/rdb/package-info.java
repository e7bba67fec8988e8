/** Redis' RDB format, for files and for the payloads of {@code DUMP} and {@code RESTORE}. */
@NullMarked
package io.ringkv.redis.rdb;

import org.jspecify.annotations.NullMarked;
