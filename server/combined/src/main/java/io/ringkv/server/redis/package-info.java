/** Starts a server from the configuration and the files of a Redis. */
@NullMarked
package io.ringkv.server.redis;

import org.jspecify.annotations.NullMarked;
