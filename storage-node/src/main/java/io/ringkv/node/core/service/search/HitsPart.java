package io.ringkv.node.core.service.search;

import io.ringkv.node.core.service.index.Analysis;
import io.ringkv.node.core.service.index.Outcome;
import io.ringkv.node.core.service.index.TurnBudget;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.search.command.Plan;
import io.ringkv.search.document.Document;
import io.ringkv.search.document.Source;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.query.SearchException;
import io.ringkv.search.query.Statistics;
import io.ringkv.search.ranking.Scope;
import io.ringkv.search.ranking.Searcher;
import io.ringkv.search.ranking.TopHits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds a primary's best hits, and reads their values. */
final class HitsPart extends SearchPart {
    private static final int SPARE_HITS_MIN = 4;

    private final PartRequest request;
    private final Plan plan;
    private final boolean readsValues;
    private int spareHits;
    private @Nullable Loading loading;

    private record Found(TopHits top, @Nullable Statistics statistics) {}

    private record Loading(
            HitLoader loader, Scope scope, @Nullable Statistics statistics) {}

    HitsPart(Setup setup, PartRequest request, Plan plan) {
        super(setup);
        this.request = request;
        this.plan = plan;
        this.readsValues = request.readsValues()
                && request.limit() > 0
                && !plan.projection().isEmpty();
        this.spareHits = SPARE_HITS_MIN + request.limit() / 8;
    }

    private Searcher searcher(Snapshot snapshot, Scope scope) {
        return new Searcher(
                snapshot, plan.ranking(), scope, context.ports().search().stemmers(), work);
    }

    @Override
    void begin(long now, Scope scope) {
        int depth = plan.ranking().depth(request.limit());
        if (!readsValues) {
            read(
                    scope,
                    snapshot -> {
                        TopHits top = search(snapshot, scope, depth).top;
                        return MergedHits.encodePart(top.total(), top.hits());
                    },
                    (encoded, at) -> complete(encoded, List.of()));
            return;
        }
        int limit = depth + spareHits;
        read(scope, snapshot -> search(snapshot, scope, limit), (found, at) -> {
            HitLoader loader = new HitLoader(
                    context, plan, request.limit(), found.top, epoch, scope.nowMs(), work);
            loading = new Loading(loader, scope, found.statistics);
        });
    }

    private Found search(Snapshot snapshot, Scope scope, int limit) {
        Searcher searcher = searcher(snapshot, scope);
        Statistics statistics = request.statistics() == null && plan.ranking().needsStatistics()
                ? searcher.statistics()
                : request.statistics();
        return new Found(searcher.search(limit, statistics, request.after()), statistics);
    }

    @Override
    boolean step(long now) {
        Loading current = loading;
        if (current == null) {
            return false;
        }
        HitLoader.Progress progress;
        try {
            progress = current.loader.step(new TurnBudget(current.loader::reserve));
        } catch (SearchException e) {
            failed(e, now);
            return false;
        }
        switch (progress) {
            case TERM_ENDED -> end(Primaries.VIEW_CHANGED);
            case DONE -> finish(now, current);
            case UNFINISHED, WAITING -> {}
        }
        return progress == HitLoader.Progress.UNFINISHED || waitsForIndex();
    }

    private void finish(long now, Loading done) {
        loading = null;
        HitLoader loader = done.loader;
        Supplier<Optional<byte[]>> encode =
                () -> loader.finish(sources -> searchAgain(sources, done));
        Outcome<Optional<byte[]>> outcome = new Outcome<>(
                (encoded, at) -> encoded.ifPresentOrElse(
                        part -> complete(part, loader.writes()), this::retryWithMoreHits),
                this::failed);
        if (loader.hasChangedKeys()) {
            work.runInBackground(encode, outcome);
        } else {
            work.run(now, loader.bytes(), encode, outcome);
        }
    }

    private TopHits searchAgain(List<Source> sources, Loading done) {
        Analysis analysis = index.newAnalysis();
        List<Document> documents = new ArrayList<>();
        for (Source source : sources) {
            analysis.analyze(source, document -> {
                work.reserve(document.bytes());
                documents.add(document);
            });
        }
        return searcher(Snapshot.of(documents), done.scope)
                .search(documents.size(), done.statistics, request.after());
    }

    private void retryWithMoreHits() {
        spareHits = Math.min(Plan.HITS_MAX, 4 * spareHits);
        awaitIndex();
    }
}
