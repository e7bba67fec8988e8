/** Microbenchmarks of three node cores without sockets: time and allocations per operation. */
@org.jspecify.annotations.NullMarked
package io.ringkv.benchmarks.inprocess;
