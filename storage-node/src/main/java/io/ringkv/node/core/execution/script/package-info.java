/** Executes Redis commands and Lua scripts, and caches scripts on all nodes. */
@NullMarked
package io.ringkv.node.core.execution.script;

import org.jspecify.annotations.NullMarked;
