package io.ringkv.search.query;

/** Ends a running search. Its message is the error for the client. */
public final class SearchException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String error;

    public SearchException(String error) {
        super(error, null, false, false);
        this.error = error;
    }

    public String error() {
        return error;
    }
}
