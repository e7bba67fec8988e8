/** Carries forwarded client requests and their replies between nodes, in one binary frame for each peer and event loop turn. */
@NullMarked
package io.ringkv.node.core.request.forward;

import org.jspecify.annotations.NullMarked;
