/** {@code kv bench}, and the load generator that it shares with the benchmarks module. */
@NullMarked
package io.ringkv.cli.bench;

import org.jspecify.annotations.NullMarked;
