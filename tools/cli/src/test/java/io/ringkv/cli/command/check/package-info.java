/** Tests of the package of the same name. */
@NullMarked
package io.ringkv.cli.command.check;

import org.jspecify.annotations.NullMarked;
