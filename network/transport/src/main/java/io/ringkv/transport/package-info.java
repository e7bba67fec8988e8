/** What clients and servers share of the network: the event loop that drives an actor, and the connections that it opens. */
@NullMarked
package io.ringkv.transport;

import org.jspecify.annotations.NullMarked;
