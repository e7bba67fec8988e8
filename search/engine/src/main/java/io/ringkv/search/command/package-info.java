/** The options and replies of the search commands, and the messages between the nodes that execute them. */
@NullMarked
package io.ringkv.search.command;

import org.jspecify.annotations.NullMarked;
