@NullMarked
package io.ringkv.runtime.text;

import org.jspecify.annotations.NullMarked;
