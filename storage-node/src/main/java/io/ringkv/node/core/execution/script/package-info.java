/** Lua scripts: cached on all nodes, and executed atomically on a slot's rows. */
@NullMarked
package io.ringkv.node.core.execution.script;

import org.jspecify.annotations.NullMarked;
