package io.ringkv.redis.command;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/** The group of a command in {@code COMMAND DOCS} and in help, with the ACL category that all its commands have. */
public enum CommandGroup {
    STRING("string"),
    HASH("hash"),
    LIST("list"),
    SET("set"),
    SORTED_SET("sortedset"),
    STREAM("stream"),
    BITMAP("bitmap"),
    HYPERLOGLOG("hyperloglog"),
    GEO("geo"),
    JSON("json"),
    BLOOM("bloom"),
    SEARCH("search"),
    GENERIC("keyspace"),
    PUBSUB("pubsub"),
    TRANSACTIONS("transaction"),
    SCRIPTING("scripting"),
    CONNECTION("connection"),
    CLUSTER(null),
    SERVER(null);

    private final @Nullable String category;

    CommandGroup(@Nullable String category) {
        this.category = category;
    }

    @Nullable
    String category() {
        return category;
    }

    /** Builds the declared commands as members of this group. */
    public List<Command> of(Declaration... declarations) {
        return Stream.of(declarations)
                .map(declaration -> new Command(declaration, this, null))
                .toList();
    }
}
