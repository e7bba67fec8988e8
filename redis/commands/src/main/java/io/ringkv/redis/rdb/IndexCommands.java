package io.ringkv.redis.rdb;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.redis.collection.CommandSink;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The commands that give another server the same search indexes. */
public final class IndexCommands {
    private IndexCommands() {}

    /** The first command creates the index, and the others its aliases. */
    public static List<List<byte[]>> create(IndexDefinition index) {
        List<List<byte[]>> commands = new ArrayList<>(List.of(definition(index)));
        index.aliases().forEach(alias -> commands.add(alias(alias, index)));
        return commands;
    }

    /** An index that has only got other aliases is not built again. No key is deleted. */
    public static void between(Indexes before, Indexes after, CommandSink out) {
        for (IndexDefinition old : before.all()) {
            IndexDefinition kept = sameIn(after, old);
            old.aliases().stream()
                    .filter(alias -> kept == null || !kept.aliases().contains(alias))
                    .forEach(alias -> out.add("FT.ALIASDEL", alias));
            if (kept == null) {
                out.add("FT.DROPINDEX", old.name());
            }
        }
        for (IndexDefinition index : after.all()) {
            IndexDefinition kept = sameIn(before, index);
            if (kept == null) {
                out.accept(definition(index));
            }
            index.aliases().stream()
                    .filter(alias -> kept == null || !kept.aliases().contains(alias))
                    .forEach(alias -> out.accept(alias(alias, index)));
        }
    }

    private static @Nullable IndexDefinition sameIn(Indexes indexes, IndexDefinition index) {
        IndexDefinition found = indexes.find(index.name());
        return found != null && found.revision() == index.revision() ? found : null;
    }

    private static List<byte[]> definition(IndexDefinition index) {
        List<byte[]> words = CommandSink.words("FT.CREATE", index.name());
        words.addAll(index.arguments());
        return words;
    }

    private static List<byte[]> alias(String alias, IndexDefinition index) {
        return CommandSink.words("FT.ALIASUPDATE", alias, index.name());
    }
}
