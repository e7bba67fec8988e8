package io.ringkv.cli.command.invocation;

import io.ringkv.client.CannotConnectException;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

/** Turns a failure into a message for users: what happened, why, and what to do next. */
public final class FailureMessage {
    private static final String DOCTOR_HINT = "; try: kv doctor";
    private static final String OTHER_SERVER_HINT =
            "; name another coordinator or node with --server, or try: kv doctor";

    private FailureMessage() {}

    public static String text(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        boolean hasHint = text.contains("--server");
        return failure instanceof CannotConnectException && !hasHint
                ? text + OTHER_SERVER_HINT
                : text;
    }

    /** Returns the exception that ends a command after a failure, and says what state that leaves. */
    public static CommandException abort(Throwable failure, String outcome) {
        return new CommandException(ExitCode.of(failure), text(failure) + "; " + outcome);
    }

    /** Returns the message for a failure that the command continued after. */
    public static String text(Throwable failure, String outcome) {
        return failure.getMessage() + "; " + outcome + DOCTOR_HINT;
    }
}
