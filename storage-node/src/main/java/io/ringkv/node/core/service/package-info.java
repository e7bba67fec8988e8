/**
 * The features that span slots, or outlast one request. Each package may use those before it:
 *
 * <ol>
 *   <li>{@code turn}: the interface through which a service takes part in each turn
 *   <li>{@code rounds}: requests to all primaries in one epoch
 *   <li>{@code scan}: lists, counts and deletes keys
 *   <li>{@code index}: keeps the search indexes up to date
 *   <li>{@code search}: the search commands
 *   <li>{@code transaction}: cross-slot transactions
 *   <li>{@code blocking}: blocked clients, and the wait queues of primaries
 *   <li>{@code clients}: the pub/sub and {@code CLIENT} commands, and tracked keys
 *   <li>{@code backup}: consistent snapshots
 *   <li>{@code follow}: the change feed
 *   <li>{@code copy}: live copies on Redis servers
 * </ol>
 */
@NullMarked
package io.ringkv.node.core.service;

import org.jspecify.annotations.NullMarked;
