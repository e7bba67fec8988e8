/** Tests of the package of the same name. */
@NullMarked
package io.ringkv.cli.command.transfer.rdb;

import org.jspecify.annotations.NullMarked;
