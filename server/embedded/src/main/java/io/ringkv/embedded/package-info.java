/** RingKV in the JVM of an application or a test. Start with {@link io.ringkv.embedded.EmbeddedRingKv}. */
@NullMarked
package io.ringkv.embedded;

import org.jspecify.annotations.NullMarked;
