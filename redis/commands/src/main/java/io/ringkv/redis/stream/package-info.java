/** The commands on streams and their consumer groups. */
@NullMarked
package io.ringkv.redis.stream;

import org.jspecify.annotations.NullMarked;
