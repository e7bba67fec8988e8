/** Comparison of replicas from their disks, and repair. */
@NullMarked
package io.ringkv.node.core.scrub;

import org.jspecify.annotations.NullMarked;
