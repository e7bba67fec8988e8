/** The cluster's settings, and the parameters of Redis that stand for them. */
@NullMarked
package io.ringkv.model.settings;

import org.jspecify.annotations.NullMarked;
