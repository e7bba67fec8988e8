/** The typed form of a data request: what it does, how it is routed, and who has sent it. */
@NullMarked
package io.ringkv.redis.request;

import org.jspecify.annotations.NullMarked;
