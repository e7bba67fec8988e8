/**
 * This node's data, without any knowledge of other nodes. Each package may use those before it:
 *
 * <ol>
 *   <li>{@code rows}: the write batch of a turn, the row cache, deltas, and what is durable
 *   <li>{@code legacy}: what only the stores of earlier releases need
 *   <li>{@code slot}: a slot's local state and its log tail
 *   <li>{@code transfer}: reading and applying a slot in chunks
 * </ol>
 */
@NullMarked
package io.ringkv.node.core.storage;

import org.jspecify.annotations.NullMarked;
