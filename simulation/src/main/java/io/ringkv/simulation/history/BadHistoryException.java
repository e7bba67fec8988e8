package io.ringkv.simulation.history;

/** Thrown if a file is not a history. The message names the line, the problem, and the correct form. */
public final class BadHistoryException extends Exception {
    private static final long serialVersionUID = 1;

    BadHistoryException(String message) {
        super(message);
    }
}
