/** The load that the benchmark scripts generate with the Java library. */
@NullMarked
package io.ringkv.benchmarks;

import org.jspecify.annotations.NullMarked;
