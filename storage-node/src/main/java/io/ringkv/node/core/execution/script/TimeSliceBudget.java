package io.ringkv.node.core.execution.script;

/**
 * The time slice of an event loop turn that one operation may use, about two milliseconds. All other requests of the
 * node wait meanwhile. The deterministic core has no clock, so this class estimates the time from the work that the
 * scripts do.
 */
public final class TimeSliceBudget implements ExecutionBudget {
    private static final int CHECKS_MAX = 12;

    /** This many commands take as long as the interpreter runs between two budget checks. */
    private static final int COMMANDS_PER_CHECK = 50;

    /** This many bytes of arguments and replies take as long as one command. */
    private static final int BYTES_PER_COMMAND = 8 << 10;

    private int checks;
    private long commands;
    private boolean isLifted;

    @Override
    public boolean isExhausted() {
        return !isLifted && ++checks + commands / COMMANDS_PER_CHECK > CHECKS_MAX;
    }

    @Override
    public void onCommand(long bytes) {
        commands += 1 + bytes / BYTES_PER_COMMAND;
    }

    public void restart() {
        checks = 0;
        commands = 0;
        isLifted = false;
    }

    /** Lets the evaluation finish, however long it takes. */
    public void lift() {
        isLifted = true;
    }

    public boolean isHalfUsed() {
        return 2 * checks > CHECKS_MAX;
    }
}
