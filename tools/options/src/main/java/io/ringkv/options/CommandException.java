package io.ringkv.options;

import io.ringkv.runtime.process.FileProblem;

import java.io.IOException;

/** Aborts a command with a message for stderr and an exit code. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    public CommandException(int exitCode, String text) {
        super(text);
        this.exitCode = exitCode;
    }

    /** Returns the exception for a mistake in the command line, the environment or the input. */
    public static CommandException usage(String text) {
        return new CommandException(ExitCode.USAGE, text);
    }

    /** Returns the exception for a file or a directory that the user has named. */
    public static CommandException unreadable(String what, IOException why) {
        return usage(what + " cannot be read: " + FileProblem.why(why) + "; check the path");
    }

    public int exitCode() {
        return exitCode;
    }
}
