/** The metrics that every kind of process reports. */
@NullMarked
package io.ringkv.http.metrics;

import org.jspecify.annotations.NullMarked;
