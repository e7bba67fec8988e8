/** Redis support: the command table, and the codecs that turn the commands of clients into requests. */
@NullMarked
package io.ringkv.redis;

import org.jspecify.annotations.NullMarked;
