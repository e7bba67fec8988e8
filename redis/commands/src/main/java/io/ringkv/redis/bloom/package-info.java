/** The {@code BF.*} commands. */
@NullMarked
package io.ringkv.redis.bloom;

import org.jspecify.annotations.NullMarked;
