package io.ringkv.cli.command.invocation;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Prompts the user at the terminal. In a script there is no user to prompt. */
public interface Prompter {
    boolean isInteractive();

    /** Shows a prompt and returns the user's answer, or null without one. */
    @Nullable
    String prompt(String question);

    /** Asks a yes-or-no question. No answer means no. */
    default boolean confirms(String question) {
        String answer = prompt(question + " [y/N] ");
        return answer != null && (answer.startsWith("y") || answer.startsWith("Y"));
    }

    static Prompter at(Streams streams) {
        return new Prompter() {
            @Override
            public boolean isInteractive() {
                return streams.terminal();
            }

            @Override
            public @Nullable String prompt(String question) {
                streams.err().print(question);
                streams.err().flush();
                return readLine(streams);
            }
        };
    }

    private static @Nullable String readLine(Streams streams) {
        StringBuilder text = new StringBuilder();
        try {
            int next = streams.in().read();
            if (next < 0) {
                return null;
            }
            while (next >= 0 && next != '\n') {
                text.append((char) next);
                next = streams.in().read();
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
