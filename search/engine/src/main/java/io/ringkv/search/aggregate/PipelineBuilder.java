package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Takes the steps in their order, resolves the names in them, and finds out how few rows each sort must retain. */
public final class PipelineBuilder {
    /** For all expressions together, which take about 40 times as much once they are parsed. */
    static final int EXPRESSION_BYTES_MAX = 64 << 10;

    /** As in Redis, for a final sort without any limit. */
    private static final int DEFAULT_SORTED_ROWS = 10;

    private final Loader loader;
    private final Function<String, byte @Nullable []> parameters;
    private final List<Step> steps = new ArrayList<>();
    private Properties properties;
    private boolean isGrouped;
    private int countedSteps;
    private long expressionBytes;
    private Pipeline.@Nullable FirstHits firstHits;

    /** Whether the current rows are all hits, in their order. */
    private boolean hasAllHits = true;

    /** Whether the client has limited the rows since the last {@code GROUPBY}. */
    private boolean isLimited;

    /** The position of the last sort since the last {@code GROUPBY}, or -1. */
    private int lastSort = -1;

    /** Whether the current rows are all that the last sort has passed on. */
    private boolean hasAllSorted;

    public PipelineBuilder(Loader loader, Function<String, byte @Nullable []> parameters) {
        this.loader = loader;
        this.parameters = parameters;
        this.properties = loader.properties();
    }

    private int resolve(String name) throws RespException {
        if (!isGrouped && properties.find(name) < 0) {
            loader.loadImplicitly(name);
        }
        int property = properties.find(name);
        if (property < 0) {
            throw new RespException("Property " + Words.quoted(name) + " not loaded nor in "
                    + (isGrouped ? "pipeline" : "schema"));
        }
        return property;
    }

    void loadAll() throws RespException {
        requireDocuments();
        loader.loadAll();
    }

    void load(Words names) throws RespException {
        requireDocuments();
        while (names.hasNext()) {
            String source = Properties.withoutAtSign(names.nextText("LOAD"));
            loader.load(source, names.take("AS") ? names.nextText("LOAD") : source);
        }
    }

    private void requireDocuments() throws RespException {
        if (isGrouped) {
            throw Words.badArguments("LOAD", "It cannot follow GROUPBY");
        }
    }

    void apply(byte[] expression, String name) throws RespException {
        steps.add(RowSteps.apply(parse(expression), properties.define(name)));
    }

    void filter(byte[] expression) throws RespException {
        addCounted(RowSteps.filter(parse(expression)));
    }

    private Expression parse(byte[] expression) throws RespException {
        expressionBytes += expression.length;
        if (expressionBytes > EXPRESSION_BYTES_MAX) {
            throw new RespException("ERR the expressions of an aggregation may have at most "
                    + EXPRESSION_BYTES_MAX + " bytes");
        }
        return ExpressionParser.parse(expression, this::resolve, parameters);
    }

    private void addCounted(Step step) {
        steps.add(step);
        countedSteps = steps.size();
        hasAllHits = false;
        hasAllSorted = false;
    }

    void group(Words names, List<StepParser.Reduce> reductions) throws RespException {
        Properties results = new Properties();
        List<Integer> keys = new ArrayList<>();
        while (names.hasNext()) {
            String name = Properties.withoutAtSign(names.nextText("GROUPBY"));
            keys.add(resolve(name));
            results.add(name);
        }
        List<Reducer> reducers = new ArrayList<>();
        for (StepParser.Reduce each : reductions) {
            reducers.add(
                    Reducer.parse(each.function(), new Words(each.arguments()), this::resolve));
            results.add(each.name());
        }
        addCounted(new GroupStep(keys, reducers, results));
        properties = results;
        isGrouped = true;
        isLimited = false;
        lastSort = -1;
    }

    /** @param rowsMax 0 without {@code MAX} */
    void sort(Words names, int rowsMax) throws RespException {
        List<SortKey> keys = new ArrayList<>();
        String name;
        do {
            name = Properties.withoutAtSign(names.nextText("SORTBY"));
            keys.add(new SortKey(resolve(name), !names.take("ASC") && names.take("DESC")));
        } while (names.hasNext());
        Field field = steps.isEmpty() && keys.size() == 1 ? loader.sortedLike(name) : null;
        if (field != null) {
            firstHits =
                    new Pipeline.FirstHits(Integer.MAX_VALUE, field, keys.get(0).isDescending());
        }
        lastSort = steps.size();
        steps.add(new SortStep(keys, Integer.MAX_VALUE));
        hasAllHits = false;
        hasAllSorted = true;
        if (rowsMax > 0) {
            isLimited = true;
            limitLastSort(rowsMax);
        }
    }

    private void limitLastSort(int rows) {
        SortStep sort = ((SortStep) steps.get(lastSort)).limitedTo(rows);
        steps.set(lastSort, sort);
        if (lastSort == 0 && firstHits != null) {
            firstHits = new Pipeline.FirstHits(
                    sort.rowsMax(), firstHits.sortField(), firstHits.isDescending());
        }
    }

    void limit(int offset, int count) {
        int needed = count == 0 ? 0 : offset + count;
        if (hasAllHits) {
            firstHits = new Pipeline.FirstHits(needed, null, false);
        } else if (hasAllSorted) {
            limitLastSort(needed);
        }
        steps.add(RowSteps.limit(offset, count));
        hasAllHits = false;
        hasAllSorted = false;
        isLimited = true;
    }

    /** @param hasCursor whether the client pages through all rows */
    public Pipeline build(boolean hasCursor) {
        if (lastSort >= 0 && !isLimited && !hasCursor) {
            limit(0, DEFAULT_SORTED_ROWS);
        }
        return new Pipeline(
                loader,
                steps,
                countedSteps,
                firstHits != null && firstHits.count() <= Pipeline.ROWS_MAX ? firstHits : null);
    }
}
