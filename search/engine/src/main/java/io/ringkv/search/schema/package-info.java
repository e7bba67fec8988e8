/** The definition of an index, and the parsing of command options. */
@NullMarked
package io.ringkv.search.schema;

import org.jspecify.annotations.NullMarked;
