package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.rdb.Payload;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the logged commands whose Bloom filter RingKV could not rebuild. They must be known before they are sent, because an
 * add in the same batch would create a filter that denies the earlier items.
 */
final class LoggedFilters {
    private static final Pattern KNOWN_OPTION =
            Pattern.compile("CAPACITY|ERROR|EXPANSION|NOCREATE|NONSCALING|[-+.0-9E]+");
    private static final String OF_VALKEY = "the Bloom filters of Valkey cannot be copied";

    private LoggedFilters() {}

    /** Returns why the command's filter cannot be copied; empty if it can, and for other commands. */
    static String problem(String name, List<byte[]> words, Limits limits) {
        return switch (name) {
            case "BF.LOAD" -> OF_VALKEY;
            case "BF.INSERT" ->
                problemOfInsert(IntStream.range(2, words.size())
                        .mapToObj(i -> LoggedCommands.word(words, i))
                        .takeWhile(option -> !option.equals("ITEMS"))
                        .toList());
            case "RESTORE", "RESTORE-ASKING" ->
                words.size() > 3 ? Payload.problemOfFilter(words.get(3), limits) : "";
            default -> "";
        };
    }

    private static String problemOfInsert(List<String> options) {
        // Valkey logs the creation of a filter with the seed of its own hash function.
        if (options.contains("SEED")) {
            return OF_VALKEY;
        }
        if (!options.stream().allMatch(KNOWN_OPTION.asMatchPredicate())) {
            return "it has an unknown or abbreviated option";
        }
        int expansion = options.indexOf("EXPANSION");
        boolean isNonscaling = options.contains("NONSCALING")
                || expansion >= 0
                        && options.subList(expansion + 1, options.size()).indexOf("0") == 0;
        // With other defaults than Redis had, the filter would be full earlier, and refuse items.
        return isNonscaling && !options.containsAll(List.of("CAPACITY", "ERROR"))
                ? "the size of this NONSCALING filter depends on settings of Redis; load an RDB file, or copy in passes"
                : "";
    }
}
