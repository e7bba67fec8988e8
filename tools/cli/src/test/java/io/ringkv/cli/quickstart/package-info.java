@NullMarked
package io.ringkv.cli.quickstart;

import org.jspecify.annotations.NullMarked;
