/** What a node adds to a typed request: the header with which it is forwarded, and the commits that a split read has seen. */
@NullMarked
package io.ringkv.node.core.request.model;

import org.jspecify.annotations.NullMarked;
