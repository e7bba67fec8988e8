/** The storage engines, and the free space of the disk. */
@NullMarked
package io.ringkv.node.store;

import org.jspecify.annotations.NullMarked;
