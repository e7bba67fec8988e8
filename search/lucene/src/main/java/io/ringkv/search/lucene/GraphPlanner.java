package io.ringkv.search.lucene;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the segments of the next merge that builds graphs. Such a merge copies its largest graph
 * and inserts all other vectors, which costs far more. Each graph also costs every search about the
 * same, whatever its size. So new vectors are added to an existing graph where possible.
 */
final class GraphPlanner {
    /** Fewer vectors are scanned about as fast as a graph is searched. */
    static final int DOCUMENTS_MIN = 4_000;

    /** The most documents that are copied for each one that is inserted. */
    private static final int COPIES_PER_INSERT = 16;

    private static final int GRAPHS_PER_TIER = 3;

    /** @param live the number of documents that are not deleted */
    record Part<T>(T segment, int live, int deleted) {}

    private final int documentsMax;

    /** The inserts that idle merges may spend: one for each change, so that their cost is amortized. */
    private long credit;

    GraphPlanner(int documentsMax) {
        this.documentsMax = documentsMax;
    }

    void earn(long changes) {
        credit += changes;
    }

    /** Both lists have the smallest segment first. Returns an empty list if no merge is due. */
    <T> List<Part<T>> next(List<Part<T>> flat, List<Part<T>> graphs, boolean isIdle) {
        List<Part<T>> parts = newVectors(flat, graphs);
        parts = parts.isEmpty() ? fullTier(graphs) : parts;
        parts = parts.isEmpty() ? manyDeletions(graphs) : parts;
        return parts.isEmpty() && isIdle ? affordable(flat, graphs) : parts;
    }

    private <T> List<Part<T>> newVectors(List<Part<T>> flat, List<Part<T>> graphs) {
        List<Part<T>> largestFirst = new ArrayList<>(flat);
        Collections.reverse(largestFirst);
        List<Part<T>> parts = fitting(largestFirst);
        long added = live(parts);
        if (added < DOCUMENTS_MIN) {
            return List.of();
        }
        graphs.stream()
                .filter(graph ->
                        graph.live <= Math.min(added * COPIES_PER_INSERT, documentsMax - added))
                .max(Comparator.comparingInt(Part::live))
                .ifPresent(parts::add);
        return parts;
    }

    private <T> List<Part<T>> fullTier(List<Part<T>> graphs) {
        for (int end = GRAPHS_PER_TIER; end <= graphs.size(); end++) {
            List<Part<T>> tier = graphs.subList(end - GRAPHS_PER_TIER, end);
            if (graphs.get(end - 1).live <= 2L * tier.get(0).live && live(tier) <= documentsMax) {
                return tier;
            }
        }
        return List.of();
    }

    private static <T> List<Part<T>> manyDeletions(List<Part<T>> graphs) {
        return graphs.stream()
                .filter(graph -> graph.deleted > graph.live / 3)
                .limit(1)
                .toList();
    }

    private <T> List<Part<T>> affordable(List<Part<T>> flat, List<Part<T>> graphs) {
        List<Part<T>> candidates =
                new ArrayList<>(live(flat) < DOCUMENTS_MIN / 4 ? List.of() : flat);
        int firstGraph = candidates.size();
        candidates.addAll(graphs);
        for (int end = candidates.size(); end > Math.max(1, firstGraph); end--) {
            List<Part<T>> parts = candidates.subList(0, end);
            int copied = parts.get(end - 1).live;
            long cost = live(parts) - copied + copied / COPIES_PER_INSERT;
            if (live(parts) <= documentsMax && cost <= credit) {
                credit -= cost;
                return parts;
            }
        }
        return List.of();
    }

    private <T> List<Part<T>> fitting(List<Part<T>> candidates) {
        List<Part<T>> parts = new ArrayList<>();
        long room = documentsMax;
        for (Part<T> part : candidates) {
            if (part.live <= room) {
                parts.add(part);
                room -= part.live;
            }
        }
        return parts;
    }

    static <T> long live(List<Part<T>> parts) {
        return parts.stream().mapToLong(Part::live).sum();
    }
}
