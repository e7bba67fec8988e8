package io.ringkv.node.port;

import org.jspecify.annotations.Nullable;

/** A failed operation of the store. An absent row is no failure, and a failure is never reported as an absent row. */
public class StoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The kind of a failure, which decides the reaction. */
    public enum Kind {
        /** An error of the disk or the operating system. After a failed sync the process exits. */
        IO,
        /** The bytes differ from those that were written. The store goes to quarantine. */
        CORRUPT,
        /** The disk is full. The node releases the ballast, refuses puts and accepts deletes. */
        FULL
    }

    private final Kind kind;

    public StoreException(Kind kind, String message) {
        this(kind, message, null);
    }

    public StoreException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
