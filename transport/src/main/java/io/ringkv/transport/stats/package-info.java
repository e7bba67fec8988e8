/** What the transport measures: request counts, latencies and the slow log. */
@NullMarked
package io.ringkv.transport.stats;

import org.jspecify.annotations.NullMarked;
