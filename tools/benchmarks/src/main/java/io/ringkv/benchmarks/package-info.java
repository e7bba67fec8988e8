/** Load generators over raw sockets that drive RingKV and Redis alike, to compare the two in one run. */
@NullMarked
package io.ringkv.benchmarks;

import org.jspecify.annotations.NullMarked;
