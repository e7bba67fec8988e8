/** A client for the Redis or Redis Cluster that is being copied. */
@NullMarked
package io.ringkv.cli.command.transfer.redis.source;

import org.jspecify.annotations.NullMarked;
