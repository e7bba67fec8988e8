@NullMarked
package io.ringkv.transport.tls;

import org.jspecify.annotations.NullMarked;
