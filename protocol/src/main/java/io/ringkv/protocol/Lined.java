package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

/** A reply, item or push: gives access to the fields and the block of its {@link Line}. */
public sealed interface Lined permits Reply, Item, Push {
    Line line();

    default Fields fields() {
        return line().fields();
    }

    default @Nullable String field(String name) {
        return line().fields().get(name);
    }

    default long longField(String name, long orElse) {
        return line().fields().getLong(name, orElse);
    }

    /** Returns the block after the line, such as the value of a VALUE, or null. */
    default byte @Nullable [] block() {
        return line().blockBytes();
    }
}
