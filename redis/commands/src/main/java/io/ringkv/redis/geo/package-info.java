/** The geospatial commands. Their keys are sorted sets whose scores are geohashes of 52 bits, as in Redis. */
@NullMarked
package io.ringkv.redis.geo;

import org.jspecify.annotations.NullMarked;
