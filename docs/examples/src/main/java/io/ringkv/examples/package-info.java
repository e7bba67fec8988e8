/** Small programs that use the client library as an application does. */
@NullMarked
package io.ringkv.examples;

import org.jspecify.annotations.NullMarked;
