/**
 * Computes placement: from members and settings to a replica set for each slot. Pure and immutable. The same members,
 * in any order, give the same result in every process.
 */
@NullMarked
package io.ringkv.hashing;

import org.jspecify.annotations.NullMarked;
