/**
 * The data structures of hashes, lists, sets, sorted sets and streams. A collection is a head, stored under its key,
 * with the roots of a few B+trees. The other pages of these trees are rows of the same slot.
 */
@NullMarked
package io.ringkv.redis.collection;

import org.jspecify.annotations.NullMarked;
