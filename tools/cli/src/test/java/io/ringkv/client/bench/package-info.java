@NullMarked
package io.ringkv.client.bench;

import org.jspecify.annotations.NullMarked;
