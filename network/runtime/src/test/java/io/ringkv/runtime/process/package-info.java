@NullMarked
package io.ringkv.runtime.process;

import org.jspecify.annotations.NullMarked;
