package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

/** A reply, item or push: gives access to the fields and the block of its {@link Line}. */
public sealed interface Lined permits Reply, Item, Push {
    /** Returns the words, fields, text and block together. */
    Line line();

    /** Returns all {@code name=value} fields, in order. */
    default Fields fields() {
        return line().fields();
    }

    /** Returns the value of a field; null if there is none. */
    default @Nullable String field(String name) {
        return line().fields().get(name);
    }

    /** Returns a field as a number; see {@link Fields#getLong}. */
    default long longField(String name, long orElse) {
        return line().fields().getLong(name, orElse);
    }

    /** Returns the block after the line, such as the value of a VALUE, or null. */
    default byte @Nullable [] block() {
        return line().blockBytes();
    }
}
