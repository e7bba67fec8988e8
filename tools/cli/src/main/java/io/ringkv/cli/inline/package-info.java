/** A client transport without its own threads. It loads few classes, so that a single command starts quickly. */
@NullMarked
package io.ringkv.cli.inline;

import org.jspecify.annotations.NullMarked;
