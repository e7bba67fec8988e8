/**
 * Search without IO: everything about {@code FT.*} that needs neither a cluster nor a disk. Each package may use those before it:
 *
 * <ol>
 *   <li>{@code vector}: vector types and distances
 *   <li>{@code schema}: the definition of an index
 *   <li>{@code document}: reads the values of a key, and turns them into terms, numbers and vectors
 *   <li>{@code index}: what an index must store, and an implementation that scans
 *   <li>{@code query}: the query language, and the documents that match a query
 *   <li>{@code ranking}: finds the best hits of one index
 *   <li>{@code aggregate}: the expressions and steps of {@code FT.AGGREGATE}
 *   <li>{@code command}: the options and replies of the commands
 * </ol>
 */
@NullMarked
package io.ringkv.search;

import org.jspecify.annotations.NullMarked;
