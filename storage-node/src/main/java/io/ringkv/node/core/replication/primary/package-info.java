/** The primary's side of a slot: its followers, the count of acknowledgements, and catch-up. */
@NullMarked
package io.ringkv.node.core.replication.primary;

import org.jspecify.annotations.NullMarked;
