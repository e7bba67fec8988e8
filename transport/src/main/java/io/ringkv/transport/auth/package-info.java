/** Checks and hashes passwords outside the event loop. */
@NullMarked
package io.ringkv.transport.auth;

import org.jspecify.annotations.NullMarked;
