/** Copying a running Redis into the cluster. */
@NullMarked
package io.ringkv.cli.command.transfer.redis;

import org.jspecify.annotations.NullMarked;
