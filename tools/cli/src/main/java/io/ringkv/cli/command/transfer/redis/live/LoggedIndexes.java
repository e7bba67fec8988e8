package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.model.index.Indexes;

import java.util.List;
import java.util.Map;

/** Redis logs the changes of search indexes as internal commands, which do nothing if they have been applied before. */
final class LoggedIndexes {
    private static final String DROP = "FT.DROPINDEX";

    private static final Map<String, String> PUBLIC_NAMES = Map.of(
            "FT._CREATEIFNX", "FT.CREATE",
            "FT._ALTERIFNX", "FT.ALTER",
            "FT._DROPINDEXIFX", DROP,
            "FT._DROPIFX", DROP,
            "FT._ALIASADDIFNX", "FT.ALIASUPDATE",
            "FT.ALIASUPDATE", "FT.ALIASUPDATE",
            "FT._ALIASDELIFX", "FT.ALIASDEL");

    private LoggedIndexes() {}

    /** Returns any other command as it is. */
    static List<byte[]> translate(String name, List<byte[]> words) {
        // In a cluster, and in Redis 8, the names have an underscore in front.
        String command = PUBLIC_NAMES.get(name.startsWith("_") ? name.substring(1) : name);
        if (command == null) {
            return words;
        }
        List<byte[]> translated = KeyCalls.words(command);
        // The keys that a drop deletes are logged one by one.
        words.stream()
                .skip(1)
                .limit(command.equals(DROP) ? 1 : words.size())
                .forEach(translated::add);
        return translated;
    }

    /** Whether the error only says that the change has been made, as by another shard's log. */
    static boolean isRepetition(String command, String error) {
        return switch (command) {
            case "ft.create" -> error.equals(Indexes.NAME_IN_USE);
            case "ft.alter" -> error.startsWith("Duplicate field");
            case "ft.dropindex" -> error.equals(Indexes.UNKNOWN_NAME);
            case "ft.aliasdel" -> error.equals("Alias does not exist");
            default -> false;
        };
    }
}
