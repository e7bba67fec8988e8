/** Term recovery: the new primary queries the replicas, chooses the newest state and replicates it. */
@NullMarked
package io.ringkv.node.core.replication.recovery;

import org.jspecify.annotations.NullMarked;
