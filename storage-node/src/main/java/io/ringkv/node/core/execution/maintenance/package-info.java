/**
 * Background work of a primary: expiry, eviction, and freeing pages, flushed keys, tombstones and request ids. {@link
 * io.ringkv.node.core.execution.maintenance.Maintenance} schedules all of it.
 */
@NullMarked
package io.ringkv.node.core.execution.maintenance;

import org.jspecify.annotations.NullMarked;
