/** What only the data directories of earlier releases need. */
@NullMarked
package io.ringkv.runtime.legacy;

import org.jspecify.annotations.NullMarked;
