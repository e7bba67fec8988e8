package io.ringkv.node.core.service.index;

import io.ringkv.model.record.Row;
import io.ringkv.search.document.Budget;

import org.jspecify.annotations.Nullable;

import java.util.function.LongConsumer;

/** Counts the work of reading documents in one event loop turn. */
public final class TurnBudget implements Budget {
    /** About half a millisecond. */
    private static final long STEPS_MAX = 5_000;

    private static final int STEPS_PER_ROW = 25;
    private static final int BYTES_PER_STEP = 256;

    private final LongConsumer reserve;
    private long steps;

    public TurnBudget(LongConsumer reserve) {
        this.reserve = reserve;
    }

    public boolean isUsedUp() {
        return steps >= STEPS_MAX;
    }

    public void countRow(@Nullable Row row) {
        steps += STEPS_PER_ROW + (row == null ? 0 : row.length() / BYTES_PER_STEP);
    }

    @Override
    public void spend(long more) {
        steps += more;
    }

    @Override
    public void reserve(long bytes) {
        steps += bytes / BYTES_PER_STEP;
        reserve.accept(bytes);
    }
}
