/**
 * A client's request from its arrival to its reply, whatever it does. Each package may use those before it:
 *
 * <ol>
 *   <li>{@code retry}: the reply cache, which recognizes retried requests
 *   <li>{@code model}: the typed request, which is a verb, a command, a script or a batch
 *   <li>{@code codec}: parses a client's request into that form, and encodes it between nodes
 *   <li>{@code forward}: sends requests to their primaries, and their replies back
 *   <li>{@code pending}: admitted requests, with their numbers, ids and replies
 * </ol>
 */
@NullMarked
package io.ringkv.node.core.request;

import org.jspecify.annotations.NullMarked;
