/** Follows a Redis as its replica, applies its writes, and leads the cutover. */
@NullMarked
package io.ringkv.cli.command.transfer.redis.live;

import org.jspecify.annotations.NullMarked;
