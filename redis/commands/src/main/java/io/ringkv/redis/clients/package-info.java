/** The parsed arguments of the {@code CLIENT} commands, which a session and the node core both use. */
@NullMarked
package io.ringkv.redis.clients;

import org.jspecify.annotations.NullMarked;
