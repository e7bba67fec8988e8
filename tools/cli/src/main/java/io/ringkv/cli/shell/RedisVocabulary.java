package io.ringkv.cli.shell;

import io.ringkv.protocol.Verb;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.call.KeyPositions;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.KeySpec;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Completion and hints for a line that is a Redis command, derived from the command table. */
final class RedisVocabulary {
    private static final Pattern KEYWORD = Pattern.compile("[A-Z][A-Z-]*");

    /** The line without {@code CALL} and without options. The last word may be incomplete or empty. */
    private final List<String> words;

    private RedisVocabulary(List<String> words) {
        this.words = words;
    }

    /** Returns null unless the line starts with {@code CALL}, or with a Redis command whose name is not a verb. */
    static @Nullable RedisVocabulary of(List<String> line) {
        Verb verb = Verb.named(line.get(0));
        boolean isCommand = (verb == null || !verb.supported()) && RedisCommands.has(line.get(0));
        if (!isCommand && verb != Verb.CALL) {
            return null;
        }
        List<String> words = line.stream()
                .skip(isCommand ? 0 : 1)
                .filter(word -> !word.startsWith("--"))
                .toList();
        return words.isEmpty() ? null : new RedisVocabulary(words);
    }

    static List<String> names(boolean upperCase) {
        return RedisCommands.TABLE.commands().stream()
                .map(command -> upperCase ? command.title() : command.name())
                .toList();
    }

    private @Nullable Command command(List<String> complete) {
        return RedisCommands.TABLE.find(complete.stream()
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList());
    }

    /** Whether the arguments may contain a password. */
    boolean isSecret() {
        Command command = command(words);
        return command != null && command.has(Flag.SECRET);
    }

    /** Returns the candidates for the last word: names, subcommands, or the known keys and the command's keywords. */
    List<String> complete(Collection<String> keys) {
        String last = words.get(words.size() - 1);
        boolean upperCase = last.equals(last.toUpperCase(Locale.ROOT));
        if (words.size() == 1) {
            return names(upperCase);
        }
        Command command = command(words.subList(0, words.size() - 1));
        if (command == null) {
            return List.of();
        }
        int index = words.size() - 1;
        boolean isKey = command.keySpecs().stream()
                .map(KeySpec::positions)
                .anyMatch(spec -> index == spec.first()
                        || index > spec.first()
                                && spec.last() == KeyPositions.TO_END
                                && (index - spec.first()) % spec.step() == 0);
        if (isKey) {
            return List.copyOf(keys);
        }
        Stream<String> keywords = command.subcommands().isEmpty()
                ? KEYWORD.matcher(command.arguments())
                        .results()
                        .map(MatchResult::group)
                        .filter(any -> index >= Math.abs(command.arity()))
                : command.subcommands().stream()
                        .map(subcommand ->
                                subcommand.title().substring(command.title().length() + 1));
        return keywords.map(word -> upperCase ? word : word.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Returns the part of the syntax that has not been typed yet. */
    String hint() {
        List<String> typed = words.stream().filter(word -> !word.isEmpty()).toList();
        Command command = typed.isEmpty() ? null : command(typed);
        if (command == null || typed.size() > Math.abs(command.arity())) {
            return "";
        }
        List<String> syntax = List.of(command.syntax().split(" ", -1));
        return String.join(
                " ", syntax.subList(Math.min(typed.size(), syntax.size()), syntax.size()));
    }
}
