/** Tests of the package of the same name. */
@NullMarked
package io.ringkv.cli.command.output;

import org.jspecify.annotations.NullMarked;
