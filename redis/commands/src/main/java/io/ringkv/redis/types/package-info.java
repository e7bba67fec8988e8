/** The commands on keys and values, one file for each data type. They run on the primary of their keys. */
@NullMarked
package io.ringkv.redis.types;

import org.jspecify.annotations.NullMarked;
