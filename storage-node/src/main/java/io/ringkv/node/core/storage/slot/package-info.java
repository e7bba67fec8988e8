/** The state of a slot on this disk: its synced term, position, digest, watermarks and counts. */
@NullMarked
package io.ringkv.node.core.storage.slot;

import org.jspecify.annotations.NullMarked;
