@NullMarked
package io.ringkv.cli.command;

import org.jspecify.annotations.NullMarked;
