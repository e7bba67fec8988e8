/** Key listings: ranges, patterns, and the encoding of a batch of keys. */
@NullMarked
package io.ringkv.protocol.keys;

import org.jspecify.annotations.NullMarked;
