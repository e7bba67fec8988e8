/** Blocking commands. The client waits on its own node, which pops for it; a primary only decides whose turn it is. */
@NullMarked
package io.ringkv.node.core.service.blocking;

import org.jspecify.annotations.NullMarked;
