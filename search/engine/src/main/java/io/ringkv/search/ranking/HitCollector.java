package io.ringkv.search.ranking;

import io.ringkv.search.document.Budget;
import io.ringkv.search.index.Segment;
import io.ringkv.search.schema.Field;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.IntToDoubleFunction;

/** Keeps the best of the documents that it is offered. It reads no more of a document than it takes to reject it. */
final class HitCollector {
    private final Ranking ranking;
    private final Order order;
    private final int limit;
    private final @Nullable Hit after;
    private final Budget budget;
    private final Queue<Hit> worstFirst;
    private boolean isComplete = true;

    // Of the current segment
    private @Nullable Segment segment;
    private Segment.Column sortKeys = document -> null;
    private final IntToDoubleFunction[] distanceOf;

    // Of the current document
    private final float[] distances;

    /** @param after only hits that follow this one are kept */
    HitCollector(Ranking ranking, int limit, @Nullable Hit after, Budget budget) {
        this.ranking = ranking;
        this.order = ranking.order();
        this.limit = limit;
        this.after = after;
        this.budget = budget;
        this.worstFirst = new PriorityQueue<>(order.reversed());
        this.distanceOf = new IntToDoubleFunction[ranking.query().vectors().size()];
        this.distances = new float[distanceOf.length];
    }

    void begin(Segment next) {
        segment = next;
        Field sortField = ranking.sortField();
        if (sortField != null) {
            sortKeys = next.column(sortField);
        }
        Arrays.setAll(distanceOf, i -> ranking.query().vectors().get(i).distances(next, budget));
    }

    void offer(int document, double score) {
        if (limit == 0) {
            isComplete = false;
            return;
        }
        for (int i = 0; i < distances.length; i++) {
            distances[i] = (float) distanceOf[i].applyAsDouble(document);
        }
        boolean lacksVector = ranking.query().nearest() != null && Float.isNaN(distances[0]);
        if (lacksVector || after != null && compare(document, score, after) <= 0) {
            return;
        }
        if (worstFirst.size() == limit) {
            isComplete = false;
            if (compare(document, score, worstFirst.element()) > 0) {
                return;
            }
        }
        Hit hit = toHit(document, score);
        if (worstFirst.size() == limit) {
            worstFirst.remove();
        } else {
            budget.reserve(Hit.BYTES
                    + (long) hit.id().key().length
                    + (hit.sortKey() == null ? 0 : hit.sortKey().length));
        }
        worstFirst.add(hit);
    }

    private int compare(int document, double score, Hit other) {
        int result = Double.compare(
                order.rank(score, distances), order.rank(other.score(), other.distances()));
        if (result == 0 && order.kind() == Order.Kind.FIELD) {
            result = order.compareSortKeys(sortKeys.get(document), other.sortKey());
        }
        return result != 0
                ? result
                : Order.compare(
                        Objects.requireNonNull(segment).key(document),
                        other.id().key());
    }

    private Hit toHit(int document, double score) {
        ByteBuffer sortKey = sortKeys.get(document);
        return new Hit(
                Objects.requireNonNull(segment).id(document),
                score,
                sortKey == null
                        ? null
                        : Arrays.copyOfRange(
                                sortKey.array(),
                                sortKey.arrayOffset() + sortKey.position(),
                                sortKey.arrayOffset() + sortKey.limit()),
                distances.clone(),
                List.of());
    }

    /** Records that some matching documents were not offered. */
    void markIncomplete() {
        isComplete = false;
    }

    TopHits finish(long total) {
        List<Hit> hits = new ArrayList<>(worstFirst);
        hits.sort(order);
        return new TopHits(
                ranking.query().nearest() == null ? total : hits.size(), hits, isComplete);
    }
}
