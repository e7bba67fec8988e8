/** Executes the search commands: the client's node asks each primary for its part, and merges the parts. */
@NullMarked
package io.ringkv.node.core.service.search;

import org.jspecify.annotations.NullMarked;
