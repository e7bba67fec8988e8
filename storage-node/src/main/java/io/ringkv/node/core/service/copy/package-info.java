/**
 * Feeds live copies: Redis servers that follow the cluster as replicas. {@code docs/internals/decisions/backups.md} has the
 * design.
 */
@NullMarked
package io.ringkv.node.core.service.copy;

import org.jspecify.annotations.NullMarked;
