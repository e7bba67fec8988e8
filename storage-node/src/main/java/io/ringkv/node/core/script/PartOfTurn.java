package io.ringkv.node.core.script;

/**
 * The time slice of an event loop turn that one operation may use, about two milliseconds. All other requests of the
 * node wait meanwhile. The deterministic core has no clock, so this class estimates the time from the work that the
 * scripts do.
 */
public final class PartOfTurn implements Effort {
    private static final int ASKED_MAX = 12;

    /** This many commands take as long as the interpreter runs between two budget checks. */
    private static final int COMMANDS_OF_A_QUESTION = 50;

    /** This many bytes of arguments and replies take as long as one command. */
    private static final int BYTES_OF_A_COMMAND = 8 << 10;

    private int asked;
    private long commands;

    @Override
    public boolean isOver() {
        return ++asked + commands / COMMANDS_OF_A_QUESTION > ASKED_MAX;
    }

    @Override
    public void gave(long bytes) {
        commands += 1 + bytes / BYTES_OF_A_COMMAND;
    }
}
