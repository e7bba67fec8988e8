/** Architecture tests: the APIs that a core may not use, and the allowed dependencies between modules and packages. */
@NullMarked
package io.ringkv.architecture;

import org.jspecify.annotations.NullMarked;
