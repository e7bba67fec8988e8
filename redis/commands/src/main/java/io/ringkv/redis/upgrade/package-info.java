/** Exists only for rolling upgrades from format 2, whose primaries cannot execute a forwarded Redis command. */
@NullMarked
package io.ringkv.redis.upgrade;

import org.jspecify.annotations.NullMarked;
