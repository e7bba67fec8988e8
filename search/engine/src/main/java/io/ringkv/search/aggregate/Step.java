package io.ringkv.search.aggregate;

import io.ringkv.search.document.Budget;

import java.util.function.Consumer;

/** One step of an aggregation. Immutable. */
interface Step {
    /** One run of a step. It passes rows on as early as it can. */
    @FunctionalInterface
    interface Stage {
        void accept(ResultRow row);

        /** Passes on what it has retained. */
        default void finish() {}
    }

    Stage open(Consumer<ResultRow> next, Budget budget);
}
