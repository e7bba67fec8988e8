package io.ringkv.cli.command.invocation;

import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import org.jspecify.annotations.Nullable;

/** Validates the values of options and arguments, with uniform error messages. */
public final class Bounds {
    private Bounds() {}

    /** Rejects a number outside the inclusive bounds. */
    public static void number(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new CommandException(
                    ExitCode.USAGE,
                    option + "=" + value + " must be a number from " + min + " to " + max);
        }
    }

    /** @param what describes the allowed values */
    public static void text(String option, @Nullable String value, String pattern, String what) {
        if (value != null && !value.matches(pattern)) {
            throw new CommandException(ExitCode.USAGE, option + "=" + value + " must be " + what);
        }
    }

    /** Rejects a malformed node id. The node need not exist. */
    public static void node(String id) {
        if (!id.matches("[A-Za-z0-9._-]{1,64}")) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "'" + id + "' is not a node's id, which has 1 to 64 letters, digits and . _ "
                            + "-; kv nodes lists them");
        }
    }
}
