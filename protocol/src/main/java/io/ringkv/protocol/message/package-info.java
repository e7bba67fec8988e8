/** Pub/sub: topics, messages and keyspace notifications. */
@NullMarked
package io.ringkv.protocol.message;

import org.jspecify.annotations.NullMarked;
