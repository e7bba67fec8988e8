package io.ringkv.search.command;

import io.ringkv.search.document.Budget;
import io.ringkv.search.ranking.Hit;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.Words;

/** One {@code FT.AGGREGATE}: its options and steps. */
public final class AggregateCommand {
    /** The options of {@code WITHCURSOR}. */
    public record CursorOptions(int count, long idleNanos) {}

    /** @param arguments the query and the options */
    public AggregateCommand(Schema schema, List<byte[]> arguments) throws RespException {
        throw Words.unsupported("FT.AGGREGATE");
    }

    public Plan plan() {
        throw new IllegalStateException();
    }

    /** Returns null without {@code WITHCURSOR}. */
    public @Nullable CursorOptions cursor() {
        return null;
    }

    /**
     * Runs the steps. Throws a {@link SearchException} if an expression fails.
     *
     * @param total the number of matching documents
     * @param hits up to the limit of the plan, in the order of its ranking
     */
    public AggregateRows run(long total, Iterator<Hit> hits, Budget budget) {
        throw new IllegalStateException();
    }
}
