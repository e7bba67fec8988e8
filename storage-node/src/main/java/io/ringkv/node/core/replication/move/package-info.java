/** Changes of a slot's nodes: primary handoff, promotion of learners, and the removal of moved slots. */
@NullMarked
package io.ringkv.node.core.replication.move;

import org.jspecify.annotations.NullMarked;
