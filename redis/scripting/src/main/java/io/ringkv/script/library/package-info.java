/** The Lua libraries that Redis offers to scripts, except the {@code redis} library itself. */
@NullMarked
package io.ringkv.script.library;

import org.jspecify.annotations.NullMarked;
