/** What only the values and users that earlier releases have stored need. */
@NullMarked
package io.ringkv.model.legacy;

import org.jspecify.annotations.NullMarked;
