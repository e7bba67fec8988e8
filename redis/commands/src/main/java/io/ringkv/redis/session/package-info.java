/** One client connection: its state, its transaction, and the routing of its commands to the primaries. */
@NullMarked
package io.ringkv.redis.session;

import org.jspecify.annotations.NullMarked;
