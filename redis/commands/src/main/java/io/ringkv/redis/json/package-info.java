/** JSON documents: their text, paths into them, and the {@code JSON.*} commands. */
@NullMarked
package io.ringkv.redis.json;

import org.jspecify.annotations.NullMarked;
