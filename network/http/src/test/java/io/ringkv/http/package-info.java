@NullMarked
package io.ringkv.http;

import org.jspecify.annotations.NullMarked;
