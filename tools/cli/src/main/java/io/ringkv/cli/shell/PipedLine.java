package io.ringkv.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.TypedWords.TypedWord;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * A shell line: a command, and optionally a program that its output is piped to. A {@code |} between spaces separates
 * them, except in quotes or where the rest of the line is a value.
 *
 * @param program null if the output goes to the terminal
 */
public record PipedLine(String command, @Nullable String program) {
    public static PipedLine of(String line) {
        String[] first = line.strip().split(" ", -1);
        Verb verb = Verb.named(first[0].startsWith("@") && first.length > 1 ? first[1] : first[0]);
        if (verb != null && verb.shape().valued()) {
            return new PipedLine(line, null);
        }
        boolean isProtocolLine = !first[0].equals(first[0].toLowerCase(Locale.ROOT));
        byte[] bytes = line.getBytes(UTF_8);
        QuotedWords words = new QuotedWords(bytes, 0, bytes.length);
        try {
            while (words.hasNext()) {
                TypedWord word = isProtocolLine ? words.nextProtocolWord() : words.next();
                if (word.text().equals("|") && !word.quoted() && words.hasNext()) {
                    return new PipedLine(
                            new String(bytes, 0, word.from(), UTF_8).stripTrailing(),
                            words.rest(words.position()).strip());
                }
            }
        } catch (IllegalArgumentException e) {
            // The quoting is malformed. The line's handler reports that.
        }
        return new PipedLine(line, null);
    }
}
