/** What only the data of releases before the previous one needs. */
@NullMarked
package io.ringkv.protocol.legacy;

import org.jspecify.annotations.NullMarked;
