/** What a node does for the connections of its clients: subscriptions, client-side caches and the CLIENT commands. */
@NullMarked
package io.ringkv.node.core.service.clients;

import org.jspecify.annotations.NullMarked;
