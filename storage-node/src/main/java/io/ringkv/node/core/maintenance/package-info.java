/** Background work of a primary: expiry, eviction, and dropping old tombstones and request ids. */
@NullMarked
package io.ringkv.node.core.maintenance;

import org.jspecify.annotations.NullMarked;
