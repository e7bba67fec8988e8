/** Users and their permissions, by the ACL rules of Redis: immutable values and authorization checks. */
@NullMarked
package io.ringkv.protocol.access;

import org.jspecify.annotations.NullMarked;
