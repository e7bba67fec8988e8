/** The coordinator as a process: options, directory, wiring and shutdown. */
@NullMarked
package io.ringkv.coordinator.server;

import org.jspecify.annotations.NullMarked;
