/** The memory budget of a server process, from which all its shards and features reserve. */
@NullMarked
package io.ringkv.model.memory;

import org.jspecify.annotations.NullMarked;
