/** Help texts and completion scripts. */
@NullMarked
package io.ringkv.client.command.help;

import org.jspecify.annotations.NullMarked;
