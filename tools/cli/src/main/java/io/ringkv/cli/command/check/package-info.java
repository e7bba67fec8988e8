/** Commands that find problems and repair them: doctor, verify and repair. */
@NullMarked
package io.ringkv.cli.command.check;

import org.jspecify.annotations.NullMarked;
