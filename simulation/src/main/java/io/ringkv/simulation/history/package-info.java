/**
 * Histories of client operations, and the linearizability checker. {@code Linearizability} is the entry point, {@code
 * LinearizationSearch} the algorithm, and {@code HistoryFile} the file format.
 */
@NullMarked
package io.ringkv.simulation.history;

import org.jspecify.annotations.NullMarked;
