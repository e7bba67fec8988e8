/**
 * A storage node as one state machine without IO, which the server and the simulator both run. {@code NodeParts} builds
 * the components from the subpackages, {@code NodeCore} dispatches events to them, and {@code RequestRouter} dispatches
 * requests.
 */
@NullMarked
package io.ringkv.node.core;

import org.jspecify.annotations.NullMarked;
