/** Tests of the package of the same name. */
@NullMarked
package io.ringkv.client.command.rdb;

import org.jspecify.annotations.NullMarked;
