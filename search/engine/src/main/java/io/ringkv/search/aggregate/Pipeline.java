package io.ringkv.search.aggregate;

import io.ringkv.search.document.Budget;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.schema.Field;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/** The steps of an aggregation. */
public final class Pipeline {
    public static final int STEPS_MAX = 256;
    public static final int ROWS_MAX = 1_000_000;

    /**
     * The only hits that the steps need.
     *
     * @param sortField null for the first hits in the order in which the steps get them
     */
    public record FirstHits(int count, @Nullable Field sortField, boolean isDescending) {}

    /** @param total the number of rows after the last {@code GROUPBY} or {@code FILTER}, or else of the matches */
    public record Result(long total, List<ResultRow> rows) {}

    private final Loader loader;
    private final List<Step> steps;
    private final int countedSteps;
    private final @Nullable FirstHits firstHits;

    /** @param countedSteps those before the point where the total is counted */
    Pipeline(Loader loader, List<Step> steps, int countedSteps, @Nullable FirstHits firstHits) {
        this.loader = loader;
        this.steps = steps;
        this.countedSteps = countedSteps;
        this.firstHits = firstHits;
    }

    /** Returns null if the steps need all hits. */
    public @Nullable FirstHits firstHits() {
        return firstHits;
    }

    /** @param matches the number of matching documents, given the number of hits */
    public Result run(Iterator<Hit> hits, LongUnaryOperator matches, Budget budget) {
        List<ResultRow> rows = new ArrayList<>();
        long[] counted = {0};
        Deque<Step.Stage> stages = new ArrayDeque<>();
        stages.push(row -> {
            budget.reserve(row.bytes());
            rows.add(row);
        });
        for (int i = steps.size() - 1; i >= 0; i--) {
            Consumer<ResultRow> next = stages.element()::accept;
            stages.push(steps.get(i)
                    .open(
                            i + 1 == countedSteps ? next.andThen(row -> counted[0]++) : next,
                            budget));
        }
        long received = 0;
        for (; hits.hasNext(); received++) {
            stages.element().accept(loader.toRow(hits.next(), budget));
        }
        long total = matches.applyAsLong(received);
        while (!stages.isEmpty()) {
            stages.pop().finish();
        }
        return new Result(countedSteps == 0 ? total : counted[0], rows);
    }
}
