/** What a node adds to a typed request: the hashes of its keys, and the header with which it is forwarded. */
@NullMarked
package io.ringkv.node.core.request.model;

import org.jspecify.annotations.NullMarked;
