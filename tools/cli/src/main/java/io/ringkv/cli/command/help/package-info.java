/** Help texts and completion scripts. */
@NullMarked
package io.ringkv.cli.command.help;

import org.jspecify.annotations.NullMarked;
