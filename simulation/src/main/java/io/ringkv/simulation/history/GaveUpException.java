package io.ringkv.simulation.history;

/** Thrown if a key's history has more orders than the search may try. There is no verdict then. */
public final class GaveUpException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    GaveUpException() {
        super("the operations of a key overlap in more ways than the search may try");
    }

    GaveUpException(String key) {
        super("key " + Texts.quoted(key) + ": its operations overlap in more ways than the search"
                + " may try, so there is no verdict");
    }
}
