/** Reads text from files, pipes and variables, with one set of rules for encodings, line ends and white space. */
@NullMarked
package io.ringkv.runtime.text;

import org.jspecify.annotations.NullMarked;
