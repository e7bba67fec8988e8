package io.ringkv.node.core.service.search;

import io.netty.buffer.Unpooled;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.command.AggregateCommand;
import io.ringkv.search.command.AggregateRows;
import io.ringkv.search.command.Plan;
import io.ringkv.search.command.SearchCommand;
import io.ringkv.search.query.Statistics;
import io.ringkv.search.ranking.Hit;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;

/** The rounds of {@code FT.SEARCH} and {@code FT.AGGREGATE}. */
final class Queries {
    /** From this offset on, a first round finds where the page begins, so that the keys before it are not read. */
    private static final int FAR_OFFSET = 100;

    private final ClientCommand command;
    private final Plan plan;
    private final boolean isAggregation;
    private @Nullable Statistics statistics;

    /** The hit before the page, once a round has found it. */
    private @Nullable Hit after;

    private Queries(long now, ClientCommand command, Plan plan, boolean isAggregation) {
        this.command = command;
        this.plan = plan;
        this.isAggregation = isAggregation;
        command.setTimeout(now, plan.timeoutNanos());
    }

    static void search(long now, ClientCommand command) throws RespException {
        SearchCommand search = new SearchCommand(command.index().schema(), command.arguments());
        Plan plan = search.plan();
        Queries rounds = new Queries(now, command, plan, false);
        boolean skips = search.offset() >= FAR_OFFSET
                && plan.ranking().query().nearest() == null
                && !plan.projection().isEmpty();
        rounds.withStatistics(now, skips, at -> {
            if (skips) {
                rounds.skipToPage(at, search);
            } else {
                rounds.replyWithPage(at, search);
            }
        });
    }

    static void aggregate(long now, ClientCommand command, Cursors cursors) throws RespException {
        AggregateCommand aggregate =
                new AggregateCommand(command.index().schema(), command.arguments());
        Plan plan = aggregate.plan();
        Queries rounds = new Queries(now, command, plan, true);
        rounds.withStatistics(now, false, at -> rounds.replyWithRows(at, aggregate, cursors));
    }

    private void replyWithRows(long now, AggregateCommand aggregate, Cursors cursors) {
        ObjLongConsumer<AggregateRows> onRows = (rows, at) -> {
            AggregateCommand.CursorOptions cursor = aggregate.cursor();
            if (cursor != null) {
                cursors.open(at, command, rows, cursor);
            } else {
                command.reply(at, rows.bytes(), out -> rows.writeNext(rows.size(), out));
            }
        };
        // Few rows can still have long steps.
        gatherHits(
                now,
                plan.limit(),
                true,
                (hits, at) -> command.computeInBackground(
                        () -> aggregate.run(hits.total(), hits, command.budget()), onRows));
    }

    /** @param hasSeveralRounds whether scores must be comparable between them */
    private void withStatistics(long now, boolean hasSeveralRounds, LongConsumer next) {
        if (!plan.ranking().needsStatistics() || command.primaryCount() == 1 && !hasSeveralRounds) {
            next.accept(now);
            return;
        }
        command.gather(now, request(PartRequest.Kind.STATISTICS, 0, false), (parts, at) -> {
            statistics = parts.stream()
                    .map(part -> SearchFields.readStatistics(Unpooled.wrappedBuffer(part)))
                    .reduce(Statistics::plus)
                    .orElseThrow();
            next.accept(at);
        });
    }

    private PartRequest request(PartRequest.Kind kind, int limit, boolean readsValues) {
        return new PartRequest(
                kind, isAggregation, command.arguments(), limit, readsValues, statistics, after);
    }

    private void gatherHits(
            long now, int limit, boolean readsValues, ObjLongConsumer<MergedHits> action) {
        command.gather(
                now,
                request(PartRequest.Kind.HITS, limit, readsValues),
                (parts, at) -> action.accept(new MergedHits(parts, plan.ranking(), limit), at));
    }

    private void skipToPage(long now, SearchCommand search) {
        gatherHits(now, search.offset(), false, (hits, at) -> {
            command.compute(at, () -> hits.toList(command.budget()), (before, later) -> {
                if (before.size() < search.offset()) {
                    command.reply(later, out -> search.write(hits.total(), List.of(), 0, out));
                } else {
                    after = before.get(before.size() - 1);
                    replyWithPage(later, search);
                }
            });
        });
    }

    private void replyWithPage(long now, SearchCommand search) {
        int skipped = after == null ? 0 : search.offset();
        int limit = after == null ? plan.limit() : search.count();
        gatherHits(
                now,
                limit,
                true,
                (hits, at) -> command.reply(
                        at,
                        out -> search.write(
                                hits.total(), hits.toList(command.budget()), skipped, out)));
    }
}
