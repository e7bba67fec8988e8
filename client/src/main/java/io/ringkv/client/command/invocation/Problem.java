package io.ringkv.client.command.invocation;

import io.ringkv.client.CannotConnectException;

/** Turns a failure into a message for users: what happened, why, and what to do next. */
public final class Problem {
    private static final String NEXT = "; try: kv doctor";
    private static final String ELSEWHERE =
            "; name another coordinator or node with --server, or try: kv doctor";

    private Problem() {}

    public static String text(Throwable failure) {
        String text = String.valueOf(failure.getMessage());
        boolean saysWhatNext = text.contains("--server");
        return failure instanceof CannotConnectException && !saysWhatNext ? text + ELSEWHERE : text;
    }

    /** Returns the message for a failure that the command continued after. */
    public static String text(Throwable failure, String meanwhile) {
        return failure.getMessage() + "; " + meanwhile + NEXT;
    }
}
