/** Tests of the node process: startup checks, disk access and background threads. */
@NullMarked
package io.ringkv.node.warmup;

import org.jspecify.annotations.NullMarked;
