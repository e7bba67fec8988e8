package io.ringkv.node.core.execution.script;

import io.ringkv.node.port.Background;

/** The budget of a script on a background thread. Each of its commands counts as progress. */
public record BackgroundBudget(Background.CoreAccess core) implements ExecutionBudget {
    @Override
    public boolean isExhausted() {
        return core.isCancelled();
    }

    @Override
    public void onCommand(long bytes) {
        core.restartTimeLimit();
    }
}
