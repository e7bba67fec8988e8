/** Follows a Redis as its replica, applies its writes, and leads the cutover. */
@NullMarked
package io.ringkv.client.command.redis.live;

import org.jspecify.annotations.NullMarked;
