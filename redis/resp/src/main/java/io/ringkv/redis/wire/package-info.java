/** RESP, the wire protocol of Redis: reading commands, and writing and parsing replies. */
@NullMarked
package io.ringkv.redis.wire;

import org.jspecify.annotations.NullMarked;
