/** Tests of the package of the same name. */
@NullMarked
package io.ringkv.cli.command.line;

import org.jspecify.annotations.NullMarked;
