/** What servers report and decide about slots and members, besides the view. */
@NullMarked
package io.ringkv.model.cluster;

import org.jspecify.annotations.NullMarked;
