/** The formats of a command's output: reports, JSON, CSV and progress. */
@NullMarked
package io.ringkv.cli.command.output;

import org.jspecify.annotations.NullMarked;
