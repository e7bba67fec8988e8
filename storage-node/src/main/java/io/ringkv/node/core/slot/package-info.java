/** The state of a slot on this disk: its synced term, position, digest, watermarks and counts. */
@NullMarked
package io.ringkv.node.core.slot;

import org.jspecify.annotations.NullMarked;
