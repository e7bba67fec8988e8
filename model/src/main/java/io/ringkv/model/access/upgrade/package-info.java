/** What only the users of format 5 need, in a rolling upgrade or in a backup. */
@NullMarked
package io.ringkv.model.access.upgrade;

import org.jspecify.annotations.NullMarked;
