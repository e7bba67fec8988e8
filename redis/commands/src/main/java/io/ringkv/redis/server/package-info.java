/** The commands about the connection, the server and the cluster. They run on the node that the client is connected to. */
@NullMarked
package io.ringkv.redis.server;

import org.jspecify.annotations.NullMarked;
