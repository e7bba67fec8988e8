package io.ringkv.node.core.service.search;

import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.service.index.LocalIndex;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.ranking.Listings;
import io.ringkv.search.ranking.Ranking;
import io.ringkv.search.ranking.Searcher;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.Schema;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** The parts that this primary executes for the nodes of clients, itself included. */
final class SearchParts {
    private static final int PENDING_MAX = 4_096;

    /** A turn loads the hits of this many large parts. */
    private static final int BUSY_PARTS_MAX = 2;

    private final SearchContext context;
    private final Deque<SearchPart> pending = new ArrayDeque<>();
    private boolean hasPendingWork;

    SearchParts(SearchContext context) {
        this.context = context;
    }

    /** Waits for the intents of this node, which may have the keys of a committed transaction. */
    void request(
            long now, PartRequest.Header header, PartRequest request, Consumer<Reply> respond) {
        long deadline = now + header.timeoutNanos();
        context.requests()
                .intents
                .whenNone(
                        now,
                        deadline,
                        at -> start(at, header, request, deadline, respond),
                        respond);
    }

    private void start(
            long now,
            PartRequest.Header header,
            PartRequest request,
            long deadline,
            Consumer<Reply> respond) {
        LocalIndex index = context.indexes().find(header.revision());
        if (index == null) {
            respond.accept(Reply.error(
                    ErrorCode.UNAVAILABLE,
                    context.config().node() + " does not know this index; see: kv status"));
        } else if (header.epoch() != context.views().epoch()) {
            respond.accept(Primaries.VIEW_CHANGED);
        } else if (pending.size() >= PENDING_MAX) {
            respond.accept(Searches.TOO_MANY);
        } else {
            try {
                SearchPart part = newPart(
                        now,
                        request,
                        new SearchPart.Setup(context, index, header, deadline, respond));
                part.awaitIndex();
                pending.add(part);
                hasPendingWork = true;
            } catch (RespException e) {
                respond.accept(SearchContext.error(e.error()));
            }
        }
    }

    private SearchPart newPart(long now, PartRequest request, SearchPart.Setup setup)
            throws RespException {
        Schema schema = setup.index().schema();
        return switch (request.kind()) {
            case HITS -> new HitsPart(setup, request, request.plan(schema));
            case STATE -> new StatePart(setup, now);
            case STATISTICS -> {
                Ranking ranking = request.plan(schema).ranking();
                yield new SummaryPart(
                        setup,
                        (snapshot, scope, budget, out) -> SearchFields.writeStatistics(
                                new Searcher(
                                                snapshot,
                                                ranking,
                                                scope,
                                                context.ports().search().stemmers(),
                                                budget)
                                        .statistics(),
                                out));
            }
            case TAGS -> {
                Field field = IndexReports.tagField(schema, request.arguments());
                yield new SummaryPart(
                        setup,
                        (snapshot, scope, budget, out) -> WireFields.writeList(
                                out,
                                Listings.tags(snapshot, scope, field, budget),
                                name -> WireFields.writeText(name, out)));
            }
        };
    }

    int count() {
        return pending.size();
    }

    void cancel(long id) {
        pending.stream()
                .filter(part -> part.id == id)
                .toList()
                .forEach(part -> part.end(SearchPart.CANCELLED));
    }

    boolean hasPendingWork() {
        return hasPendingWork;
    }

    /** A part that has used its share of the turn goes to the end of the queue. */
    void beginTurnEnd(long now) {
        hasPendingWork = false;
        if (pending.isEmpty()) {
            return;
        }
        List<SearchPart> busy = new ArrayList<>(0);
        for (SearchPart part : List.copyOf(pending)) {
            if (busy.size() < BUSY_PARTS_MAX && !part.hasEnded() && part.advance(now)) {
                busy.add(part);
            }
        }
        pending.removeAll(busy);
        pending.addAll(busy);
        hasPendingWork |= !busy.isEmpty();
    }

    void endTurn(long now) {
        if (!pending.isEmpty()) {
            List.copyOf(pending).forEach(part -> part.endTurn(now));
            pending.removeIf(SearchPart::hasEnded);
        }
    }
}
