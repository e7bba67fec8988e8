/** Slot transfers (full sync): reading, staging and applying their chunks, and throttling. */
@NullMarked
package io.ringkv.node.core.transfer;

import org.jspecify.annotations.NullMarked;
