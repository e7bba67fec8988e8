/** Tests of the package of the same name. */
@NullMarked
package io.ringkv.cli.command.invocation;

import org.jspecify.annotations.NullMarked;
