/** The threads and directories of search indexes. */
@NullMarked
package io.ringkv.node.server.search;

import org.jspecify.annotations.NullMarked;
