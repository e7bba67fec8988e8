package io.ringkv.redis.command;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Looks commands up by name, in any case. */
public final class CommandTable {
    /** Redis truncates the input that it quotes in an error to this length. */
    private static final int QUOTED_CHARS_MAX = 128;

    private static final int NAME_BYTES_MAX = 32;

    private final List<Command> commands;

    /** A hash table with linear probing, so that a lookup needs no string. It is at most a quarter full. */
    private final @Nullable Command[] buckets;

    /** The last eight letters of each name, which are all that most have. */
    private final long[] endings;

    public CommandTable(List<Command> commands) {
        this.commands = List.copyOf(commands);
        this.buckets = new @Nullable Command[8 * Integer.highestOneBit(commands.size())];
        this.endings = new long[buckets.length];
        for (Command command : commands) {
            byte[] name = command.name().getBytes(StandardCharsets.US_ASCII);
            int bucket = bucketOf(name);
            if (buckets[bucket] != null) {
                throw new IllegalArgumentException(command + " is declared twice");
            }
            buckets[bucket] = command;
            endings[bucket] = endingOf(name);
        }
    }

    /** Returns the bucket of the command with this name, or the empty one where it would be. */
    private int bucketOf(byte[] name) {
        long ending = endingOf(name);
        int mask = buckets.length - 1;
        int bucket = (int) (ending * 0x9E3779B97F4A7C15L >>> 40) & mask;
        for (Command found = buckets[bucket]; found != null; found = buckets[bucket]) {
            if (endings[bucket] == ending
                    && found.name().length() == name.length
                    && (name.length <= Long.BYTES || isName(name, found.name(), 0))) {
                break;
            }
            bucket = (bucket + 1) & mask;
        }
        return bucket;
    }

    private static long endingOf(byte[] name) {
        long ending = 0;
        for (byte letter : name) {
            ending = ending << Byte.SIZE | (lower(letter) & 0xff);
        }
        return ending;
    }

    /** Whether a word in any case is the rest of a name in lower case. */
    static boolean isName(byte[] word, String name, int from) {
        boolean same = name.length() - from == word.length;
        for (int i = 0; same && i < word.length; i++) {
            same = name.charAt(from + i) == lower(word[i]);
        }
        return same;
    }

    private static int lower(byte letter) {
        return letter >= 'A' && letter <= 'Z' ? letter + ('a' - 'A') : letter;
    }

    /** Returns the commands without their subcommands. */
    public List<Command> commands() {
        return commands;
    }

    /** Returns the commands, each followed by its subcommands. */
    public Stream<Command> withSubcommands() {
        return commands.stream()
                .flatMap(command ->
                        Stream.concat(Stream.of(command), command.subcommands().stream()));
    }

    /** Returns the command or the {@code command|subcommand} of this name, or null. */
    public @Nullable Command named(String name) {
        List<byte[]> words = Stream.of(name.split("\\|", 2))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
        Command command = find(words);
        return command != null && command.name().length() == name.length() ? command : null;
    }

    /** Returns the command that a client's words start with, or its subcommand if it has any; null if there is none. */
    public @Nullable Command find(List<byte[]> words) {
        Command command = topLevel(words.get(0));
        if (command == null || command.subcommands().isEmpty() || words.size() == 1) {
            return command;
        }
        for (Command subcommand : command.subcommands()) {
            if (isName(words.get(1), subcommand.name(), command.name().length() + 1)) {
                return subcommand;
            }
        }
        return null;
    }

    private @Nullable Command topLevel(byte[] name) {
        return name.length > NAME_BYTES_MAX ? null : buckets[bucketOf(name)];
    }

    /** @throws RespException if the command is unknown, or has the wrong number of arguments */
    public Args parse(List<byte[]> words) throws RespException {
        Command command = find(words);
        if (command == null) {
            throw unknown(words);
        }
        if (!command.accepts(words.size())) {
            throw RespException.wrongArity(command.name());
        }
        return new Args(command, words);
    }

    private RespException unknown(List<byte[]> words) {
        Command container = topLevel(words.get(0));
        if (container != null) {
            return new RespException(
                    "ERR unknown subcommand '" + truncate(words.get(1), QUOTED_CHARS_MAX)
                            + "'. Try " + container.title() + " HELP.");
        }
        StringBuilder arguments = new StringBuilder();
        for (int i = 1; i < words.size() && arguments.length() < QUOTED_CHARS_MAX; i++) {
            String quoted = truncate(words.get(i), QUOTED_CHARS_MAX - arguments.length());
            arguments.append('\'').append(quoted).append("' ");
        }
        return new RespException("ERR unknown command '" + truncate(words.get(0), QUOTED_CHARS_MAX)
                + "', with args beginning with: " + arguments);
    }

    private static String truncate(byte[] word, int length) {
        return new String(word, 0, Math.min(word.length, length), StandardCharsets.UTF_8);
    }
}
