@NullMarked
package io.ringkv.cli.shell;

import org.jspecify.annotations.NullMarked;
