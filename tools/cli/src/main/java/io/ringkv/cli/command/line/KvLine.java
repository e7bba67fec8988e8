package io.ringkv.cli.command.line;

import io.ringkv.cli.shell.QuotedWords;
import io.ringkv.options.CommandException;
import io.ringkv.protocol.codec.TypedWords.TypedWord;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits an input line that holds a {@code kv} subcommand into command-line arguments. A line that would mean something
 * else in a system shell is rejected.
 */
final class KvLine {
    private static final String UPPER_CASE_HINT =
            "; or write the verb in capitals, which takes the line unchanged";

    private final QuotedWords words;
    private final CommandSpec command;
    private final List<String> arguments = new ArrayList<>();
    /** Whether {@code --}, which ends the options, has been read. */
    private boolean optionsEnded;

    private KvLine(QuotedWords words, CommandSpec command) {
        this.words = words;
        this.command = command;
    }

    /**
     * Returns the words after the command's name.
     *
     * @throws CommandException if the line is ambiguous
     */
    static List<String> arguments(byte[] line, int from, int to, CommandSpec command) {
        try {
            KvLine read = new KvLine(new QuotedWords(line, from, to), command);
            read.readAll();
            return List.copyOf(read.arguments);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage(e.getMessage() + UPPER_CASE_HINT);
        }
    }

    private void readAll() {
        // The last argument of put and append is a value, which may contain spaces.
        boolean takesValue = command.positionalParameters().stream()
                .anyMatch(word -> word.paramLabel().endsWith("@FILE"));
        // ACL rules contain words such as >PASSWORD and +config|get.
        boolean takesAclRules = command.positionalParameters().stream()
                .anyMatch(word -> word.paramLabel().contains("RULE"));
        while (words.hasNext()) {
            if (!readOption()) {
                int from = words.position();
                TypedWord word = words.next();
                if (!takesValue && !takesAclRules && !word.quoted()) {
                    refuseRedirection(word.text(), from);
                }
                add(word);
                if (takesValue) {
                    readUpToValue();
                    return;
                }
            }
        }
    }

    /** Rejects words that a system shell would interpret as a redirection or a pipe. */
    private void refuseRedirection(String word, int from) {
        if (word.startsWith(">") || word.startsWith("<")) {
            throw CommandException.usage(
                    "'" + word + "' does not redirect output here. In the shell write "
                            + "LINE | cat > FILE; put a key that begins like this into double quotes");
        }
        if (word.contains("|") && (from > 0 && words.hasNext() || word.equals("|"))) {
            throw CommandException.usage(
                    "'" + word + "' contains |, which is a pipe only in the shell and "
                            + "between spaces. Write LINE | PROGRAM there; put a key that contains | into "
                            + "double quotes");
        }
    }

    /** Reads the options after the key, and then the value, which may be the rest of the line. */
    private void readUpToValue() {
        while (words.hasNext()) {
            if (!readOption()) {
                readValue();
                return;
            }
        }
    }

    /** Reads an option with its value. Returns false if the next word is not an option. */
    private boolean readOption() {
        if (!isOption()) {
            return false;
        }
        TypedWord word = words.next();
        boolean takesValue = takesArgument(word);
        add(word);
        if (takesValue && words.hasNext()) {
            add(words.next());
        }
        return true;
    }

    private void readValue() {
        int from = words.position();
        TypedWord first = words.next();
        if (!words.hasNext()) {
            add(first);
        } else if (!optionsEnded && nextStartsWithDashes()) {
            add(first);
            while (words.hasNext()) {
                add(words.next());
            }
        } else {
            arguments.add(text(first, from));
        }
    }

    private boolean isOption() {
        int at = words.position();
        boolean option = !optionsEnded && words.next().startsWithDashes();
        words.moveTo(at);
        return option;
    }

    /** Peeks at the next word without checking its quotes, because it may be part of an unquoted value. */
    private boolean nextStartsWithDashes() {
        int at = words.position();
        boolean dashed = words.nextBare().startsWithDashes();
        words.moveTo(at);
        return dashed;
    }

    /** Returns a value of several words: the rest of the line as it was typed. An ambiguous line is rejected. */
    private String text(TypedWord first, int from) {
        if (first.quoted() || first.text().startsWith("@")) {
            throw CommandException.usage("'" + first.text()
                    + "' begins a value of several words, and could be "
                    + (first.text().startsWith("@") && !first.quoted()
                            ? "a file"
                            : "a whole value in quotes")
                    + "; nothing was written. Put the whole value into quotes" + UPPER_CASE_HINT);
        }
        while (words.hasNext()) {
            TypedWord word = words.nextBare();
            if (word.startsWithDashes() && !optionsEnded) {
                throw CommandException.usage("'" + word.text()
                        + "' is part of a value of several words, and "
                        + "could be an option; nothing was written. Put options before the key, "
                        + "and -- before a value that contains such a word" + UPPER_CASE_HINT);
            }
        }
        return words.rest(from);
    }

    private void add(TypedWord word) {
        optionsEnded |= word.text().equals("--");
        arguments.add(word.text());
    }

    private boolean takesArgument(TypedWord word) {
        OptionSpec option = command.findOption(word.text());
        return option != null && option.arity().min() > 0;
    }
}
