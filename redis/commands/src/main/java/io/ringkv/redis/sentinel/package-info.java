/** The Sentinel port, on which Redis clients find a live node. */
@NullMarked
package io.ringkv.redis.sentinel;

import org.jspecify.annotations.NullMarked;
