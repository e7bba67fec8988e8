/** A cluster on one machine: its processes in the background, their files in one directory, and a demonstration. */
@NullMarked
package io.ringkv.cli.quickstart;

import org.jspecify.annotations.NullMarked;
