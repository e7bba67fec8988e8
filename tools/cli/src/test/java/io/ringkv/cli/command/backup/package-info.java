@NullMarked
package io.ringkv.cli.command.backup;

import org.jspecify.annotations.NullMarked;
