package io.ringkv.node.core.service.index;

/** The index has failed or has been dropped. If it still exists, it is being rebuilt. */
public final class IndexUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    IndexUnavailableException() {
        super("the index is not open", null, false, false);
    }
}
