/** What the connections of one server share: its statistics, its ACL log and its monitors. */
@NullMarked
package io.ringkv.redis.state;

import org.jspecify.annotations.NullMarked;
