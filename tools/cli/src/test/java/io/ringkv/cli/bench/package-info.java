@NullMarked
package io.ringkv.cli.bench;

import org.jspecify.annotations.NullMarked;
