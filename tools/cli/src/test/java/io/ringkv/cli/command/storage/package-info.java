@NullMarked
package io.ringkv.cli.command.storage;

import org.jspecify.annotations.NullMarked;
