package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.options.CommandException;
import io.ringkv.options.PasswordSource;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The options that set a user's password. The new password replaces all earlier ones. */
final class NewPassword {
    private static final String PROMPT = "--new-password";
    private static final String FILE = "--new-password-file";

    @Option(
            names = PROMPT,
            description = "Prompts for the user's new password, or reads it from stdin.")
    private boolean asked;

    @Option(
            names = FILE,
            paramLabel = "FILE",
            description = "Reads the user's new password from a file.")
    private @Nullable Path file;

    /** Rejects these options for an action that sets no password. */
    void rejectIfGiven() {
        if (asked || file != null) {
            throw CommandException.usage(
                    (asked ? PROMPT : FILE) + " is for kv users set NAME; leave it out");
        }
    }

    /**
     * Returns the words plus the ACL rules for the new password, if there is one.
     *
     * @param words the user's name and rules
     */
    List<String> addedTo(List<String> words, CommonOptions options, Consumer<String> warn) {
        if (asked && file != null) {
            throw CommandException.usage(
                    PROMPT + " and " + FILE + " both give a password; leave one of the two out");
        }
        if (words.stream().anyMatch(word -> word.startsWith(">"))) {
            warn.accept("other users of this machine can see passwords in arguments; " + PROMPT
                    + " asks for one");
        }
        if (!asked && file == null) {
            return words;
        }
        String password = file == null
                ? prompt(options.streams())
                : PasswordSource.read(FILE, file, "", options.streams().env());
        if (password.isEmpty()) {
            throw CommandException.usage("the new password is empty; nothing was changed");
        }
        List<String> all = new ArrayList<>(words);
        all.add("resetpass");
        all.add(">" + password);
        return all;
    }

    private static String prompt(Streams streams) {
        Console console = streams.terminal() ? System.console() : null;
        if (console == null) {
            return readLine(streams);
        }
        String first = String.valueOf(console.readPassword("New password: "));
        String second = String.valueOf(console.readPassword("Repeat it: "));
        if (!first.equals(second)) {
            throw CommandException.usage("the two passwords differ; nothing was changed");
        }
        return first;
    }

    private static String readLine(Streams streams) {
        try {
            String line = new BufferedReader(
                            new InputStreamReader(streams.in(), StandardCharsets.UTF_8))
                    .readLine();
            return line == null ? "" : line;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
