@NullMarked
package io.ringkv.runtime.tls;

import org.jspecify.annotations.NullMarked;
