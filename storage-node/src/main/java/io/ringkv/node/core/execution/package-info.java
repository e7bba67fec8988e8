/**
 * Executes the requests on the keys of one slot. Each package may use those before it:
 *
 * <ol>
 *   <li>{@code context}: what all of them use of the lower layers
 *   <li>{@code buffer}: the rows that an operation has read and written, before anything is committed
 *   <li>{@code script}: the engine for Redis commands and Lua scripts, and the script cache
 *   <li>{@code read}: read confirmation and leases
 *   <li>{@code append}: appends entries to a slot's log, and streams them to the followers
 *   <li>{@code background}: the threads of operations that exceed a time slice
 *   <li>{@code write}: evaluates and commits the operations of a primary, reads too
 *   <li>{@code maintenance}: expiry, eviction, and freeing space
 *   <li>{@code serving}: admits, routes, forwards and retries requests
 * </ol>
 */
@NullMarked
package io.ringkv.node.core.execution;

import org.jspecify.annotations.NullMarked;
