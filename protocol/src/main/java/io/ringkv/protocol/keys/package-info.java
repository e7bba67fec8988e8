/** Key listings, and their encoding. */
@NullMarked
package io.ringkv.protocol.keys;

import org.jspecify.annotations.NullMarked;
