/** Checks and hashes passwords outside the event loop. */
@NullMarked
package io.ringkv.runtime.auth;

import org.jspecify.annotations.NullMarked;
