@NullMarked
package io.ringkv.cli.inline;

import org.jspecify.annotations.NullMarked;
