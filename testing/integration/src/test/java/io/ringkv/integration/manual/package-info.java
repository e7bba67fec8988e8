/**
 * Keeps the manual true. The tables of its reference pages are generated from the code, and its examples are executed.
 */
@NullMarked
package io.ringkv.integration.manual;

import org.jspecify.annotations.NullMarked;
