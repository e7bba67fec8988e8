/** The network side of a server: accepted connections and their limits, clients within the process, and links between shards. */
@NullMarked
package io.ringkv.runtime;

import org.jspecify.annotations.NullMarked;
