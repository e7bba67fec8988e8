package io.ringkv.search.ranking;

import io.ringkv.search.document.Budget;
import io.ringkv.search.document.Stemmers;
import io.ringkv.search.document.Terms;
import io.ringkv.search.index.Cursor;
import io.ringkv.search.index.Segment;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.query.Evaluation;
import io.ringkv.search.query.Matches;
import io.ringkv.search.query.ParsedQuery;
import io.ringkv.search.query.Query;
import io.ringkv.search.query.Statistics;
import io.ringkv.search.query.TextQuery;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** Runs one query on the segments of a snapshot, on one thread. */
public final class Searcher {
    /** Up to this many documents are counted one by one, so that the scores of a small index are exact. */
    private static final int SAMPLE_SIZE = 256;

    /** A search in a graph compares about this many vectors for each candidate that it follows. */
    private static final int VISITS_PER_CANDIDATE = 30;

    private final List<Segment> segments;
    private final Ranking ranking;
    private final Scope scope;
    private final Budget budget;
    private final Stemmers stemmers;
    private final Map<String, String> stems = new LinkedHashMap<>();

    public Searcher(
            Snapshot snapshot, Ranking ranking, Scope scope, Stemmers stemmers, Budget budget) {
        this.segments = snapshot.segments();
        this.ranking = ranking;
        this.scope = scope;
        this.stemmers = stemmers;
        this.budget = budget;
    }

    private Evaluation evaluation(Segment segment, @Nullable Statistics statistics) {
        return new Evaluation(segment, this::stem, statistics, false, budget);
    }

    private String stem(String word) {
        return stems.computeIfAbsent(
                word, any -> Terms.stem(stemmers.create(ranking.language()), word));
    }

    /** Counts the documents in scope. Large numbers are estimated from a sample. */
    public Statistics statistics() {
        List<TextQuery> texts = ranking.query().texts();
        double documents = 0;
        double words = 0;
        double[] matches = new double[texts.size()];
        for (Segment segment : segments) {
            int samples = Math.min(SAMPLE_SIZE, segment.size());
            double share = 0;
            for (int i = 0; i < samples; i++) {
                int document = (int) ((long) i * segment.size() / samples);
                if (scope.includes(segment, document)) {
                    double weight = (double) segment.size() / samples;
                    documents += weight;
                    words += weight * segment.length(document);
                    share += 1.0 / samples;
                }
            }
            for (TextQuery text : texts) {
                Matches found = text.open(evaluation(segment, null));
                matches[text.clause()] +=
                        found.cost() > SAMPLE_SIZE ? share * found.cost() : count(segment, found);
            }
        }
        return new Statistics(documents, words, matches);
    }

    private int count(Segment segment, Cursor matches) {
        int count = 0;
        for (int document = matches.advance(0);
                document != Cursor.END;
                document = matches.advance(document + 1)) {
            count += scope.includes(segment, document) ? 1 : 0;
        }
        return count;
    }

    /**
     * @param statistics null unless the ranking needs them
     * @param after null for the first hits
     */
    public TopHits search(int limit, @Nullable Statistics statistics, @Nullable Hit after) {
        HitCollector collector = new HitCollector(ranking, limit, after, budget);
        long total = 0;
        for (Segment segment : segments) {
            collector.begin(segment);
            Evaluation evaluation = evaluation(segment, statistics);
            int[] nearest = nearestInGraph(evaluation, limit);
            Matches matches = ranking.query().filter().open(evaluation);
            if (nearest == null) {
                total += offerAll(segment, matches, collector);
                continue;
            }
            collector.markIncomplete();
            Arrays.sort(nearest);
            for (int document : nearest) {
                collector.offer(
                        document,
                        ranking.needsScores() ? score(matches, matches.advance(document)) : 0);
            }
        }
        return collector.finish(total);
    }

    private int offerAll(Segment segment, Matches matches, HitCollector collector) {
        int count = 0;
        for (int document = matches.advance(0);
                document != Cursor.END;
                document = matches.advance(document + 1)) {
            budget.spend(1);
            if (scope.includes(segment, document)) {
                count++;
                collector.offer(document, ranking.needsScores() ? score(matches, document) : 0);
            }
        }
        return count;
    }

    private double score(Matches matches, int document) {
        return ranking.schema().score() * matches.score(document);
    }

    /** Returns null if comparing all matching vectors is cheaper than the graph, or the graph finds too few. */
    private int @Nullable [] nearestInGraph(Evaluation evaluation, int limit) {
        Segment segment = evaluation.segment();
        ParsedQuery query = ranking.query();
        ParsedQuery.Nearest nearest = query.nearest();
        Segment.VectorGraph graph = nearest == null || limit == 0
                ? null
                : segment.graph(query.vectors().get(0).field());
        if (nearest == null || graph == null) {
            return null;
        }
        IntPredicate accepts = document -> scope.includes(segment, document);
        int matching = segment.size();
        if (!query.filter().equals(Query.ALL)) {
            BitSet filtered = evaluation.newDocumentSet();
            matching = query.filter().open(evaluation).addTo(filtered);
            budget.spend(matching);
            accepts = accepts.and(filtered::get);
        }
        int candidates = Math.max(limit, nearest.candidates());
        // The graph also visits the documents that the filter rejects.
        double visits =
                (double) VISITS_PER_CANDIDATE * candidates * segment.size() / Math.max(1, matching);
        int[] found = visits > matching
                ? null
                : graph.nearest(query.vectors().get(0).vector(), candidates, accepts, matching);
        return found == null || found.length < limit ? null : found;
    }
}
