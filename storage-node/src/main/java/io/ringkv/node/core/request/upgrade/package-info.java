/** The adapter for peers of formats 1 to 4, which forward most requests in the text protocol. It serves rolling upgrades. */
@NullMarked
package io.ringkv.node.core.request.upgrade;

import org.jspecify.annotations.NullMarked;
