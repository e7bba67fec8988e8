package io.ringkv.model.index;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The request with which a node has the coordinator change the indexes. Its block is a definition, of which each kind of
 * change reads only a part.
 */
public record IndexChange(Kind kind, IndexDefinition index) {
    public enum Kind {
        CREATE,
        /** Replaces the arguments, if the index still has this revision. */
        ALTER,
        DROP,
        DROP_ALL,
        /** Adds the one alias of the definition. */
        ADD_ALIAS,
        /** Like {@link #ADD_ALIAS}, but takes it from any other index. */
        MOVE_ALIAS,
        DELETE_ALIAS
    }

    public static IndexChange create(String name, List<byte[]> prefixes, List<byte[]> arguments) {
        return new IndexChange(
                Kind.CREATE, new IndexDefinition(name, 0, 0, List.of(), prefixes, arguments));
    }

    public static IndexChange alter(IndexDefinition index, List<byte[]> arguments) {
        return new IndexChange(
                Kind.ALTER,
                new IndexDefinition(
                        index.name(),
                        index.id(),
                        index.revision(),
                        List.of(),
                        List.of(),
                        arguments));
    }

    public static IndexChange drop(IndexDefinition index) {
        return naming(Kind.DROP, index.id(), List.of());
    }

    public static IndexChange dropAll() {
        return naming(Kind.DROP_ALL, 0, List.of());
    }

    public static IndexChange ofAlias(Kind kind, IndexDefinition index, String alias) {
        return naming(kind, index.id(), List.of(alias));
    }

    private static IndexChange naming(Kind kind, long id, List<String> aliases) {
        return new IndexChange(kind, new IndexDefinition("", id, 0, aliases, List.of(), List.of()));
    }

    /** Throws an IllegalArgumentException if no cluster can take the change. */
    public Request toRequest() {
        byte[] block = index.encode().getBytes(StandardCharsets.US_ASCII);
        if (block.length > Indexes.BYTES_MAX) {
            throw Indexes.tooLarge();
        }
        return Request.builder(Verb.INDEXES).argument(kind.name()).value(block).build();
    }

    /** Throws an IllegalArgumentException if the request is malformed. */
    public static IndexChange of(Request request) {
        return new IndexChange(
                Kind.valueOf(request.argument(0)),
                IndexDefinition.decode(
                        new String(request.requiredValue(), StandardCharsets.US_ASCII)));
    }

    /**
     * Throws an IllegalArgumentException with the error for the client.
     *
     * @param number higher than every id and revision so far
     */
    public Indexes applyTo(Indexes before, long number) {
        return switch (kind) {
            case CREATE -> {
                require(before.find(index.name()) == null, Indexes.NAME_IN_USE);
                yield before.with(new IndexDefinition(
                        index.name(),
                        number,
                        number,
                        List.of(),
                        index.prefixes(),
                        index.arguments()));
            }
            case ALTER -> {
                IndexDefinition old = before.require(index.id());
                require(
                        old.revision() == index.revision(),
                        "TRYAGAIN another client has just altered the index; nothing was changed");
                yield before.with(new IndexDefinition(
                        old.name(),
                        old.id(),
                        number,
                        old.aliases(),
                        old.prefixes(),
                        index.arguments()));
            }
            case DROP -> before.without(before.require(index.id()).id());
            case DROP_ALL -> Indexes.NONE;
            case ADD_ALIAS -> withAlias(before);
            case MOVE_ALIAS -> withAlias(withoutAlias(before));
            case DELETE_ALIAS -> {
                require(
                        before.require(index.id()).aliases().contains(alias()),
                        "Alias does not exist");
                yield withoutAlias(before);
            }
        };
    }

    private String alias() {
        require(index.aliases().size() == 1, "ERR expected one alias");
        return index.aliases().get(0);
    }

    private Indexes withAlias(Indexes before) {
        IndexDefinition target = before.require(index.id());
        require(before.find(alias()) == null, "Alias already exists");
        return before.with(target.withAliases(
                Stream.concat(target.aliases().stream(), Stream.of(alias())).toList()));
    }

    private Indexes withoutAlias(Indexes before) {
        IndexDefinition owner = before.find(alias());
        return owner == null
                ? before
                : before.with(owner.withAliases(owner.aliases().stream()
                        .filter(each -> !each.equals(alias()))
                        .toList()));
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new IllegalArgumentException(error);
        }
    }
}
