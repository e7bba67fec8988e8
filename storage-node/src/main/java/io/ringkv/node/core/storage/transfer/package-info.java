/** Slot transfers (full sync): reading, staging and applying their chunks, and throttling. */
@NullMarked
package io.ringkv.node.core.storage.transfer;

import org.jspecify.annotations.NullMarked;
