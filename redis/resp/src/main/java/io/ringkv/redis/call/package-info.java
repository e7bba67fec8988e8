/** What a client needs to send a Redis command in a {@code CALL} request: its keys, its effects and its timeout. */
@NullMarked
package io.ringkv.redis.call;

import org.jspecify.annotations.NullMarked;
