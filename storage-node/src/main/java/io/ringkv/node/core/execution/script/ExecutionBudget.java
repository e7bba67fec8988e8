package io.ringkv.node.core.execution.script;

/** Limits how long a command or script may run, and how much memory it gets. */
public interface ExecutionBudget {
    /** Whether the operation has to stop. The Lua interpreter checks this every few thousand instructions. */
    boolean isExhausted();

    /** Accounts for a command that the script called, with the size of its arguments and its reply. */
    default void onCommand(long bytes) {}

    /** Reserves this much memory for Lua values in total. Returns false if there is none. */
    default boolean mayHold(long bytes) {
        return true;
    }
}
