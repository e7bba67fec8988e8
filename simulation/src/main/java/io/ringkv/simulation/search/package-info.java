/** Clients that write the documents of a search index, and check its results. */
@NullMarked
package io.ringkv.simulation.search;

import org.jspecify.annotations.NullMarked;
