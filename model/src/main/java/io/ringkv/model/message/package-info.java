/** The topics of subscriptions, and the kinds of keyspace notifications. */
@NullMarked
package io.ringkv.model.message;

import org.jspecify.annotations.NullMarked;
