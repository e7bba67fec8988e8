package io.ringkv.model.index;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The search indexes of a cluster. Immutable. An invalid change throws an IllegalArgumentException with the error for the client. */
public final class Indexes {
    public static final Indexes NONE = new Indexes(List.of());
    public static final int COUNT_MAX = 1_000;

    /** All definitions are one entry of the coordinators' log. */
    public static final int BYTES_MAX = 512 << 10;

    /** Client libraries look for these two texts. */
    public static final String UNKNOWN_NAME = "Unknown index name";

    public static final String NAME_IN_USE = "Index already exists";

    private final List<IndexDefinition> all;
    private final Map<String, IndexDefinition> byNameOrAlias = new TreeMap<>();

    public Indexes(List<IndexDefinition> definitions) {
        all = List.copyOf(definitions);
        for (IndexDefinition index : all) {
            byNameOrAlias.put(index.name(), index);
            index.aliases().forEach(alias -> byNameOrAlias.put(alias, index));
        }
    }

    /** Returns the indexes in the order of their creation. */
    public List<IndexDefinition> all() {
        return all;
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    public @Nullable IndexDefinition find(String nameOrAlias) {
        return byNameOrAlias.get(nameOrAlias);
    }

    IndexDefinition require(long id) {
        return all.stream()
                .filter(index -> index.id() == id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(UNKNOWN_NAME));
    }

    /** Adds an index, or replaces the one with its id. */
    Indexes with(IndexDefinition changed) {
        List<IndexDefinition> next = new ArrayList<>(without(changed.id()).all);
        next.add(changed);
        next.sort(Comparator.comparingLong(IndexDefinition::id));
        if (next.size() > COUNT_MAX
                || next.stream().mapToLong(index -> index.encode().length()).sum() > BYTES_MAX) {
            throw tooLarge();
        }
        return new Indexes(next);
    }

    public static IllegalArgumentException tooLarge() {
        return new IllegalArgumentException(
                "ERR a cluster may have " + COUNT_MAX + " indexes, whose definitions may total "
                        + (BYTES_MAX >> 10) + " KiB; nothing was changed");
    }

    Indexes without(long id) {
        return new Indexes(all.stream().filter(index -> index.id() != id).toList());
    }
}
