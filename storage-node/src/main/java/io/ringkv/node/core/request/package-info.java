/**
 * A client's request from its arrival to its reply, whatever it does. Each package may use those before it:
 *
 * <ol>
 *   <li>{@code retry}: the reply cache, which recognizes retried requests
 *   <li>{@code forward}: the frames that carry requests to their primaries
 *   <li>{@code pending}: admitted requests, with their numbers, ids and replies
 * </ol>
 */
@NullMarked
package io.ringkv.node.core.request;

import org.jspecify.annotations.NullMarked;
