/** Comparison of replicas from their disks, and repair. */
@NullMarked
package io.ringkv.node.core.replication.scrub;

import org.jspecify.annotations.NullMarked;
