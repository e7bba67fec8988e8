/** Commands that show the cluster: status, nodes, ring, stats, top, explain and others. */
@NullMarked
package io.ringkv.cli.command.inspect;

import org.jspecify.annotations.NullMarked;
