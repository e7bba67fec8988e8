package io.ringkv.cli.command.invocation;

import io.ringkv.client.core.Durations;
import io.ringkv.options.CommandException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/** Validates the values of options and arguments, with uniform error messages. */
public final class Bounds {
    private Bounds() {}

    /** Rejects a number outside the inclusive bounds. */
    public static void number(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw CommandException.usage(
                    option + "=" + value + " must be a number from " + min + " to " + max);
        }
    }

    /** @param what describes the allowed values */
    public static void text(String option, @Nullable String value, String pattern, String what) {
        if (value != null && !value.matches(pattern)) {
            throw CommandException.usage(option + "=" + value + " must be " + what);
        }
    }

    /** @param example a valid value, for the error message */
    public static Duration duration(String option, String value, String example) {
        long nanos = Durations.nanos(value);
        if (nanos == 0) {
            throw CommandException.usage(
                    option + "=" + value + " is not a duration with its unit, from 1ms to "
                            + Durations.LARGEST + "; write " + option + "=" + example);
        }
        return Duration.ofNanos(nanos);
    }

    /** Rejects a malformed node id. The node need not exist. */
    public static void node(String id) {
        if (!id.matches("[A-Za-z0-9._-]{1,64}")) {
            throw CommandException.usage(
                    "'" + id + "' is not a node's id, which has 1 to 64 letters, digits and . _ "
                            + "-; kv nodes lists them");
        }
    }
}
