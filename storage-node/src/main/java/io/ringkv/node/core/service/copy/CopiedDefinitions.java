package io.ringkv.node.core.service.copy;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.cluster.DataKind;
import io.ringkv.model.index.Indexes;
import io.ringkv.model.library.Libraries;
import io.ringkv.model.library.Library;
import io.ringkv.redis.collection.CommandSink;
import io.ringkv.redis.rdb.IndexCommands;
import io.ringkv.redis.rdb.RdbTarget;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** The function libraries and the search indexes that a live copy has got. */
final class CopiedDefinitions {
    private final RdbTarget target;
    private final Supplier<Catalog> metadata;
    private Libraries libraries;

    /** The snapshot of a live copy has none. */
    private Indexes indexes = Indexes.NONE;

    private String refusal = "";

    /** @param libraries those in the copy's snapshot */
    CopiedDefinitions(RdbTarget target, Libraries libraries, Supplier<Catalog> metadata) {
        this.target = target;
        this.libraries = libraries;
        this.metadata = metadata;
    }

    /** Adds the commands for what has changed. Returns why the copy cannot continue; empty if it can. */
    String addChanges(CommandSink out) {
        Catalog current = metadata.get();
        DataKind.forEach(kind -> switch (kind) {
            case LIBRARIES -> () -> addLibraries(current.libraries(), out);
            case INDEXES -> () -> addIndexes(current.indexes(), out);
            // The rounds have them.
            case KEYS -> DataKind.SKIP;
            // A replica keeps its own.
            case SETTINGS, USERS -> DataKind.SKIP;
        });
        return refusal;
    }

    private void addIndexes(Indexes current, CommandSink out) {
        if (current.equals(indexes) || current.isEmpty() && indexes.isEmpty()) {
            return;
        }
        if (!target.hasSearch()) {
            refusal = target.refusalOfIndex(current.all().get(0).name());
            return;
        }
        // Redis refuses an index in any other database.
        out.add("SELECT", 0);
        IndexCommands.between(indexes, current, out);
        indexes = current;
    }

    /** Sends no flush, because a tool may forward the commands to a server with libraries of its own. */
    private void addLibraries(Libraries current, CommandSink out) {
        if (current.equals(libraries)) {
            return;
        }
        List<Library> removed = missingIn(current, libraries);
        List<Library> added = missingIn(libraries, current);
        libraries = current;
        for (Library library : added) {
            String problem = target.refusalOfLibrary(library.source());
            if (!problem.isEmpty()) {
                refusal = problem;
                return;
            }
        }
        if (!removed.isEmpty() || !added.isEmpty()) {
            // All deletes come first, because a function may have moved to another library.
            out.add("MULTI");
            removed.forEach(library -> out.add("FUNCTION", "DELETE", library.name()));
            added.forEach(library -> out.add("FUNCTION", "LOAD", "REPLACE", library.source()));
            out.add("EXEC");
        }
    }

    private static List<Library> missingIn(Libraries these, Libraries wanted) {
        List<Library> present = these.all();
        return wanted.all().stream()
                .filter(library -> present.stream()
                        .noneMatch(other -> Arrays.equals(other.source(), library.source())))
                .toList();
    }
}
