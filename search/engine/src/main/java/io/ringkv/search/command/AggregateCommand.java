package io.ringkv.search.command;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.aggregate.Loader;
import io.ringkv.search.aggregate.Pipeline;
import io.ringkv.search.aggregate.PipelineBuilder;
import io.ringkv.search.aggregate.StepParser;
import io.ringkv.search.document.Budget;
import io.ringkv.search.document.Projection;
import io.ringkv.search.query.ParsedQuery;
import io.ringkv.search.query.SearchException;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.ranking.Order;
import io.ringkv.search.ranking.Ranking;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.List;

/** One {@code FT.AGGREGATE}: its options and steps. */
public final class AggregateCommand {
    private static final int DEFAULT_CURSOR_ROWS = 1_000;
    private static final long IDLE_MS_MAX = 300_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** The options of {@code WITHCURSOR}. */
    public record CursorOptions(int count, long idleNanos) {}

    private final SharedOptions shared;
    private final StepParser steps = new StepParser();
    private final Pipeline pipeline;
    private final Plan plan;
    private @Nullable CursorOptions cursor;
    private boolean addsScores;

    /** @param arguments the query and the options */
    public AggregateCommand(Schema schema, List<byte[]> arguments) throws RespException {
        this.shared = new SharedOptions(schema);
        Words words = new Words(arguments);
        byte[] text = words.next("FT.AGGREGATE");
        while (words.hasNext()) {
            parse(words.nextKeyword("FT.AGGREGATE"), words);
        }
        if (addsScores) {
            shared.requireKnownScorer();
        }
        ParsedQuery query = shared.query(text);
        Loader loader = new Loader(schema, query, addsScores, shared.returnsArrays());
        PipelineBuilder builder = new PipelineBuilder(loader, shared::parameter);
        steps.addTo(builder);
        this.pipeline = builder.build(cursor != null);
        this.plan = plan(schema, query, loader.projection(), pipeline.firstHits());
    }

    private void parse(String option, Words words) throws RespException {
        switch (option) {
            case "ADDSCORES" -> addsScores = true;
            case "WITHCURSOR" -> cursor = parseCursor(words);
            case "WITHSCHEMA", "WITHSCORES", "WITHSORTKEYS" ->
                throw Words.unsupported(option + " in FT.AGGREGATE");
            default -> {
                if (!steps.parse(option, words)) {
                    shared.parse(option, words);
                }
            }
        }
    }

    private static CursorOptions parseCursor(Words words) throws RespException {
        long count = DEFAULT_CURSOR_ROWS;
        long idleMs = IDLE_MS_MAX;
        while (true) {
            if (words.take("COUNT")) {
                count = Math.min(Integer.MAX_VALUE, words.nextNumber("COUNT", 1, Long.MAX_VALUE));
            } else if (words.take("MAXIDLE")) {
                idleMs = Math.min(IDLE_MS_MAX, words.nextNumber("MAXIDLE", 1, Long.MAX_VALUE));
            } else {
                return new CursorOptions((int) count, idleMs * NANOS_PER_MILLI);
            }
        }
    }

    private Plan plan(
            Schema schema,
            ParsedQuery query,
            Projection projection,
            Pipeline.@Nullable FirstHits first) {
        ParsedQuery.Nearest nearest = query.nearest();
        Order order = Order.BY_KEY;
        Field sortField = null;
        int limit = Plan.HITS_MAX;
        if (nearest != null) {
            order = Order.NEAREST_FIRST;
            limit = nearest.count();
        } else if (first != null) {
            sortField = first.sortField();
            order = sortField == null
                    ? order
                    : new Order(Order.Kind.FIELD, 0, first.isDescending());
            limit = first.count();
        }
        boolean needsScores = addsScores && !query.texts().isEmpty();
        return new Plan(
                new Ranking(schema, query, shared.language(), order, sortField, needsScores),
                projection,
                limit,
                shared.timeoutNanos());
    }

    public Plan plan() {
        return plan;
    }

    /** Returns null without {@code WITHCURSOR}. */
    public @Nullable CursorOptions cursor() {
        return cursor;
    }

    /**
     * Runs the steps. Throws a {@link SearchException} if an expression fails, or if they need more hits than there are.
     *
     * @param total the number of matching documents; ignored with {@code KNN}
     * @param hits up to the limit of the plan, in the order of its ranking
     */
    public AggregateRows run(long total, Iterator<Hit> hits, Budget budget) {
        return new AggregateRows(pipeline.run(hits, received -> matches(total, received), budget));
    }

    private long matches(long total, long received) {
        if (plan.ranking().query().nearest() != null) {
            return received;
        }
        if (pipeline.firstHits() == null && total > received) {
            throw new SearchException("ERR the query matches " + total
                    + " documents, but the aggregation got only " + received
                    + "; it can process at most " + Plan.HITS_MAX + ", so narrow the query");
        }
        return total;
    }
}
