/** The replica's side of a slot: the stream of records, reports, fencing and granted leases. */
@NullMarked
package io.ringkv.node.core.replication.replica;

import org.jspecify.annotations.NullMarked;
