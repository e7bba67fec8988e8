/** Lists, counts and deletes the keys of all slots. */
@NullMarked
package io.ringkv.node.core.service.scan;

import org.jspecify.annotations.NullMarked;
