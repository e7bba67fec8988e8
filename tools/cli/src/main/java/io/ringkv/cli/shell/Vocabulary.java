package io.ringkv.cli.shell;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.OptionKind;
import io.ringkv.protocol.Verb;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The words for completion and hints: verbs and their options from the protocol's table, the shell's own commands, the
 * cluster's nodes, and recently typed keys. The keys are bounded, and the least recently used is evicted first.
 */
public final class Vocabulary {
    /** The option whose value is a node id. */
    public static final String NODE_OPTION = "--node";

    /** A placeholder, among a command's words, for an argument that is a node id. */
    public static final String NODE_WORD = "NODE";

    private static final int KEYS_MAX = 1_000;

    private static final Set<Option> INTERNAL_OPTIONS =
            Set.of(Option.FORWARDED, Option.CROSS_SLOT, Option.READ_KEYS, Option.INDEX);

    private final Map<String, List<String>> commands = new LinkedHashMap<>();
    private final Map<String, List<String>> commandArguments;
    private final Set<String> keys = new LinkedHashSet<>();
    /** Set from any thread. */
    private volatile List<String> nodes = List.of();

    /**
     * @param commands the commands besides the verbs, each with the words that may follow it
     * @param arguments the names of each command's arguments, for hints
     */
    public Vocabulary(Map<String, List<String>> commands, Map<String, List<String>> arguments) {
        this.commands.putAll(commands);
        this.commandArguments = Map.copyOf(arguments);
    }

    public void nodes(List<String> ids) {
        nodes = List.copyOf(ids);
    }

    /** Remembers a key that was used, unless it cannot be typed as a bare word. */
    public void remember(String key) {
        if (key.matches("[!#-~]+")) {
            keys.remove(key);
            keys.add(key);
            if (keys.size() > KEYS_MAX) {
                keys.remove(keys.iterator().next());
            }
        }
    }

    /** Returns the completions for the last of these words. */
    List<String> complete(List<String> words) {
        List<String> typed = untagged(words);
        String last = typed.get(typed.size() - 1);
        List<String> found =
                typed.size() == 1 ? firstWords(last) : following(typed.get(0), last, typed);
        return found.stream().filter(word -> word.startsWith(last)).toList();
    }

    private static List<String> untagged(List<String> words) {
        boolean tagged = words.size() > 1 && words.get(0).startsWith("@");
        return tagged ? words.subList(1, words.size()) : words;
    }

    /** Returns the possible first words, in the case that the user types in. */
    private List<String> firstWords(String prefix) {
        boolean upper = !prefix.isEmpty() && prefix.equals(prefix.toUpperCase(Locale.ROOT));
        List<String> all = new ArrayList<>(verbs(upper));
        commands.keySet().stream().filter(word -> !all.contains(word)).forEach(all::add);
        RedisVocabulary.names(upper).stream()
                .filter(word -> !all.contains(word))
                .forEach(all::add);
        return all;
    }

    private static List<String> verbs(boolean upper) {
        return Arrays.stream(Verb.values())
                .filter(verb -> verb.role() != Verb.Role.NODE && verb.supported())
                .map(verb -> upper ? verb.name() : verb.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    private List<String> following(String first, String last, List<String> typed) {
        RedisVocabulary redis = RedisVocabulary.of(typed);
        if (redis != null) {
            return last.startsWith("--") ? options(Verb.CALL, last) : redis.complete(keys);
        }
        Verb verb = Verb.named(first);
        List<String> commandWords = commands.get(first);
        String before = typed.get(typed.size() - 2);
        if (commandWords != null && before.startsWith("--") && hasOption(commandWords, before)) {
            return optionValues(commandWords, before);
        }
        if (commandWords != null && last.startsWith(NODE_OPTION + "=")) {
            return optionValues(commandWords, NODE_OPTION).stream()
                    .map(id -> NODE_OPTION + "=" + id)
                    .toList();
        }
        if (commandWords != null && last.startsWith("-")) {
            return commandWords;
        }
        long argumentsBefore = typed.subList(1, typed.size() - 1).stream()
                .filter(word -> !word.startsWith("--"))
                .count();
        if (verb != null && last.startsWith("--") && argumentsBefore == 0) {
            return options(verb, last);
        }
        if (commandWords != null && commandWords.contains(NODE_WORD)) {
            return argumentsBefore == 0 ? nodes : List.of();
        }
        List<String> all = new ArrayList<>();
        if (commandWords != null) {
            commandWords.stream().filter(word -> !word.startsWith("-")).forEach(all::add);
        }
        if (verb != null) {
            all.addAll(arguments(verb, (int) argumentsBefore));
        }
        return all.isEmpty() && commandWords != null ? commandWords : all;
    }

    private static boolean hasOption(List<String> commandWords, String option) {
        return commandWords.stream().anyMatch(word -> word.startsWith(option + "="));
    }

    /** Returns the values of an option that is followed by a space instead of an equals sign. */
    private List<String> optionValues(List<String> commandWords, String option) {
        if (option.equals(NODE_OPTION) && hasOption(commandWords, option)) {
            return nodes;
        }
        String start = option + "=";
        return commandWords.stream()
                .filter(word -> word.startsWith(start))
                .map(word -> word.substring(start.length()))
                .filter(value -> !value.isEmpty())
                .toList();
    }

    private static List<String> options(Verb verb, String prefix) {
        List<String> all = new ArrayList<>();
        for (Option option : Option.values()) {
            // Skip internal and framing options, which users do not type.
            if (verb.supports(option) && !INTERNAL_OPTIONS.contains(option) && !option.framing()) {
                all.addAll(withValues(option, prefix));
            }
        }
        return all;
    }

    private static List<String> withValues(Option option, String prefix) {
        if (option.kind() == OptionKind.FLAG) {
            return List.of(option.toString());
        }
        String start = option + "=";
        List<String> values = prefix.startsWith(start) ? values(option.kind()) : List.of("");
        return values.stream().map(value -> start + value).toList();
    }

    private static List<String> values(OptionKind kind) {
        return switch (kind) {
            case TYPE -> List.of("string", "hash", "list", "set", "zset", "stream", "any");
            case LEVEL -> List.of("one", "quorum", "all");
            case CONDITION -> List.of("absent", "present");
            default -> List.of();
        };
    }

    /** Returns the possible words for an argument, by its name in the verb's syntax. */
    private List<String> arguments(Verb verb, int position) {
        List<String> names = argumentNames(verb);
        if (position >= names.size()) {
            return List.of();
        }
        return switch (names.get(position)) {
            case "key", "key..." -> List.copyOf(keys);
            case "node" -> nodes;
            case "[verb]" -> verbs(false);
            case "level" -> List.of("off", "error", "warn", "info", "debug", "trace");
            default -> List.of();
        };
    }

    private static List<String> argumentNames(Verb verb) {
        List<String> names = new ArrayList<>();
        for (String word : verb.help().syntax().split(" ", -1)) {
            if (!word.startsWith("[--") && !word.startsWith("--") && !word.equals(verb.name())) {
                names.add(word);
            }
        }
        return names;
    }

    /** Returns the arguments that are missing after this line; empty if there are none, or the verb is unknown. */
    String hint(String line) {
        List<String> words = untagged(Arrays.asList(line.stripLeading().split(" +", -1)));
        RedisVocabulary redis = RedisVocabulary.of(words);
        if (redis != null) {
            return redis.hint().isEmpty() || line.endsWith(" ") ? redis.hint() : " " + redis.hint();
        }
        Verb verb = Verb.named(words.get(0));
        if (verb == null) {
            return "";
        }
        boolean endsWithSpace = words.get(words.size() - 1).isEmpty();
        long typed = words.stream()
                .skip(1)
                .filter(word -> !word.isEmpty() && !word.startsWith("--"))
                .count();
        List<String> names = argumentNames(verb);
        List<String> commandWords = commandArguments.getOrDefault(words.get(0), List.of());
        if (commandWords.size() > names.size()) {
            // The command takes an argument where the verb takes an option, such as the TTL of
            // expire.
            names = commandWords;
        }
        List<String> missing =
                new ArrayList<>(names.subList((int) Math.min(typed, names.size()), names.size()));
        if (typed == 0 && verb.supports(Option.LEVEL)) {
            missing.add(0, "[options]");
        }
        return missing.isEmpty() ? "" : (endsWithSpace ? "" : " ") + String.join(" ", missing);
    }
}
