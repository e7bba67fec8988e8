/** Takes a consistent snapshot of all slots, and serves it to the client that takes a backup. */
@NullMarked
package io.ringkv.node.core.service.backup;

import org.jspecify.annotations.NullMarked;
