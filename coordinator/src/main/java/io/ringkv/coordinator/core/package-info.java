/**
 * A coordinator as one state machine without IO, which the server and the simulator both run. Its decisions are records
 * in a log, and only committed records change its state. {@code CoordinatorParts} builds the components from the
 * subpackages, {@code CoordinatorCore} dispatches events to them, and {@code RequestRouter} dispatches requests.
 */
@NullMarked
package io.ringkv.coordinator.core;

import org.jspecify.annotations.NullMarked;
