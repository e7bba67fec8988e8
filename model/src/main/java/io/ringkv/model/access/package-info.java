/** Users and their permissions, by the ACL rules of Redis: immutable values and authorization checks. */
@NullMarked
package io.ringkv.model.access;

import org.jspecify.annotations.NullMarked;
