/** What a server measures: request counts, latencies and the slow log. */
@NullMarked
package io.ringkv.runtime.stats;

import org.jspecify.annotations.NullMarked;
