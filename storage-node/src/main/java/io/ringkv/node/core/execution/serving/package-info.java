/** Routes the requests of clients: executes them on the primary, forwards or redirects them, or holds them during a failover. */
@NullMarked
package io.ringkv.node.core.execution.serving;

import org.jspecify.annotations.NullMarked;
