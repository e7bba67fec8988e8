/** Moves data in and out: loads, exports, and copies from Redis. */
@NullMarked
package io.ringkv.cli.command.transfer;

import org.jspecify.annotations.NullMarked;
