/** What only the stores that earlier releases have written need. */
@NullMarked
package io.ringkv.node.core.storage.legacy;

import org.jspecify.annotations.NullMarked;
