/** Other nodes of the cluster: views, connections, handshakes and the agreed clock. */
@NullMarked
package io.ringkv.node.core.cluster.peer;

import org.jspecify.annotations.NullMarked;
