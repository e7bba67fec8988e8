/**
 * A coordinator as one state machine without IO, which the server and the simulator both run. Its decisions are records
 * in a log, and only committed records change its state. {@code CoordinatorParts} builds the components from the
 * subpackages, {@code CoordinatorCore} dispatches events to them, and {@code RequestRouter} dispatches requests.
 *
 * <p>Each package may use those before it:
 *
 * <ol>
 *   <li>{@code metadata}: the replayed state and its records
 *   <li>{@code connection}: handshakes, forwarding to the leader, and subscribers
 *   <li>{@code placement}: which slots belong where
 *   <li>{@code liveness}: heartbeats, failure detection and failover
 *   <li>{@code move}: migration to the target placement, and colocation
 *   <li>{@code membership}: joining, returning and leaving
 *   <li>{@code loss}: lost majorities, and the operator's decision
 *   <li>{@code group}: several coordinators, and rebuilding
 *   <li>{@code catalog}: changing the users, settings, libraries and indexes
 *   <li>{@code status}: health reports
 * </ol>
 */
@NullMarked
package io.ringkv.coordinator.core;

import org.jspecify.annotations.NullMarked;
