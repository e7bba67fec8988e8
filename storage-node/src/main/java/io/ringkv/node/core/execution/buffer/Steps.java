package io.ringkv.node.core.execution.buffer;

import io.ringkv.script.StoppedException;

import java.util.function.BooleanSupplier;

/** Counts the work of an evaluation, and stops it once its budget is exhausted. */
public final class Steps {
    /** The budget is checked after this many steps. */
    private static final int STEPS_PER_CHECK = 2_500;

    /** No budget that counts its checks survives this many. */
    private static final int CHECKS_MAX = 100;

    private final BooleanSupplier isExhausted;
    private long sinceCheck;

    public Steps(BooleanSupplier isExhausted) {
        this.isExhausted = isExhausted;
    }

    public void restart() {
        sinceCheck = 0;
    }

    /** Throws {@link StoppedException} if the evaluation has to stop. */
    public void spend(long steps) {
        sinceCheck = Math.min(sinceCheck + steps, (long) CHECKS_MAX * STEPS_PER_CHECK);
        while (sinceCheck >= STEPS_PER_CHECK) {
            sinceCheck -= STEPS_PER_CHECK;
            if (isExhausted.getAsBoolean()) {
                throw new StoppedException();
            }
        }
    }
}
