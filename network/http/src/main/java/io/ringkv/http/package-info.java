/** The HTTP port of a process: health, metrics and keys. */
@NullMarked
package io.ringkv.http;

import org.jspecify.annotations.NullMarked;
