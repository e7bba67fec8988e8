/** What the console's endpoints rely on: connections to the other servers, and the history of a node. */
@NullMarked
package io.ringkv.http.console;

import org.jspecify.annotations.NullMarked;
