@NullMarked
package io.ringkv.cli.command.transfer.bulk;

import org.jspecify.annotations.NullMarked;
