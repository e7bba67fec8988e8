/**
 * A client's request from its arrival to its reply, whatever it does. Each package may use those before it:
 *
 * <ol>
 *   <li>{@code retry}: the reply cache, which recognizes retried requests
 *   <li>{@code model}: what a node adds to a typed request
 *   <li>{@code codec}: encodes requests and replies between nodes
 *   <li>{@code forward}: sends requests to their primaries, and their replies back
 *   <li>{@code pending}: admitted requests, with their numbers, ids and replies
 * </ol>
 */
@NullMarked
package io.ringkv.node.core.request;

import org.jspecify.annotations.NullMarked;
