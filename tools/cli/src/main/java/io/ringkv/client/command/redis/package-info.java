/** Copying a running Redis into the cluster. */
@NullMarked
package io.ringkv.client.command.redis;

import org.jspecify.annotations.NullMarked;
