package io.ringkv.node.core.execution.script;

import io.ringkv.node.port.Background;

import java.util.function.BooleanSupplier;

/**
 * The budget of a script on a background thread. Each of its commands counts as progress.
 *
 * @param mustRestart whether the result would be discarded anyway
 */
public record BackgroundBudget(Background.CoreAccess core, BooleanSupplier mustRestart)
        implements ExecutionBudget {
    @Override
    public boolean isExhausted() {
        return core.isCancelled() || mustRestart.getAsBoolean();
    }

    @Override
    public void onCommand(long bytes) {
        core.restartTimeLimit();
    }
}
