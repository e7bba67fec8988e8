package io.ringkv.search.document;

/** A value that does not fit the type of its field. */
final class InvalidValueException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidValueException(String problem) {
        super(problem, null, false, false);
    }
}
