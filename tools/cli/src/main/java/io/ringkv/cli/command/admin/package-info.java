/** Commands that change the cluster: nodes, replicas, coordinators, and accepted losses. */
@NullMarked
package io.ringkv.cli.command.admin;

import org.jspecify.annotations.NullMarked;
