package io.ringkv.node.core.script;

/** Limits how long a script may run. */
public interface Effort {
    /** Whether the script has to stop. The interpreter checks this every few thousand instructions. */
    boolean isOver();

    /** Accounts for a command that the script called, with the size of its arguments and its reply. */
    default void gave(long bytes) {}
}
