/** Requests to the servers of a cluster, and waiting for its operations. */
@NullMarked
package io.ringkv.cli.command.cluster;

import org.jspecify.annotations.NullMarked;
