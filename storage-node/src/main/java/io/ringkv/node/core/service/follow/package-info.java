/**
 * The change feed: streams the changes of the whole cluster to subscribers, with a cursor to resume after an
 * interruption.
 */
@NullMarked
package io.ringkv.node.core.service.follow;

import org.jspecify.annotations.NullMarked;
