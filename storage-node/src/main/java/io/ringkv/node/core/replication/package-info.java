/**
 * Keeps the replicas of a slot equal, through failovers and moves. Each package may use those before it:
 *
 * <ol>
 *   <li>{@code replica}: applies records, fences old terms, and grants leases
 *   <li>{@code primary}: tracks followers, counts quorums, and catches replicas up
 *   <li>{@code scrub}: compares replicas on disk
 *   <li>{@code recovery}: starts a new term
 *   <li>{@code move}: hands off primary roles, promotes learners, and drops moved slots
 * </ol>
 */
@NullMarked
package io.ringkv.node.core.replication;

import org.jspecify.annotations.NullMarked;
