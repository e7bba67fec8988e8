/** Compares the keys of Redis with those of RingKV, and copies the ones that differ. */
@NullMarked
package io.ringkv.cli.command.transfer.redis.copy;

import org.jspecify.annotations.NullMarked;
