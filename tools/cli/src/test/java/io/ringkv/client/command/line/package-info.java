/** Tests of the package of the same name. */
@NullMarked
package io.ringkv.client.command.line;

import org.jspecify.annotations.NullMarked;
