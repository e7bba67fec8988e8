package io.ringkv.search.lucene;

import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.hnsw.HnswGraph;
import org.apache.lucene.util.hnsw.RandomVectorScorer;
import org.apache.lucene.util.hnsw.RandomVectorScorerSupplier;

import java.io.IOException;
import java.util.stream.IntStream;

/**
 * A graph without its deleted nodes, for a merge to copy. An edge to a deleted node is redirected to
 * the nearest of that node's neighbors, so that paths through it remain. The other nodes keep their
 * numbers. Compare Xu et al., "In-Place Updates of a Graph Index for Streaming Approximate Nearest
 * Neighbor Search", 2025.
 */
final class RepairedGraph extends HnswGraph {
    private static final int NONE = DocIdSetIterator.NO_MORE_DOCS;

    private final HnswGraph graph;
    private final Bits liveNodes;
    private final RandomVectorScorerSupplier scorers;

    // Of the current node
    private int[] neighbors = {};
    private int next;

    RepairedGraph(HnswGraph graph, Bits liveNodes, RandomVectorScorerSupplier scorers) {
        this.graph = graph;
        this.liveNodes = liveNodes;
        this.scorers = scorers;
    }

    @Override
    public void seek(int level, int node) throws IOException {
        neighbors = storedNeighbors(level, node);
        next = 0;
        for (int i = 0; i < neighbors.length; i++) {
            if (!liveNodes.get(neighbors[i])) {
                neighbors[i] = nearestNew(node, storedNeighbors(level, neighbors[i]));
            }
        }
    }

    private int[] storedNeighbors(int level, int node) throws IOException {
        IntStream.Builder stored = IntStream.builder();
        graph.seek(level, node);
        for (int neighbor = graph.nextNeighbor();
                neighbor != NONE;
                neighbor = graph.nextNeighbor()) {
            stored.add(neighbor);
        }
        return stored.build().toArray();
    }

    private int nearestNew(int node, int[] candidates) throws IOException {
        RandomVectorScorer scorer = scorers.scorer(node);
        int nearest = NONE;
        float best = Float.NEGATIVE_INFINITY;
        for (int candidate : candidates) {
            if (candidate != node && liveNodes.get(candidate) && !isNeighbor(candidate)) {
                float score = scorer.score(candidate);
                if (score > best) {
                    best = score;
                    nearest = candidate;
                }
            }
        }
        return nearest;
    }

    private boolean isNeighbor(int node) {
        for (int neighbor : neighbors) {
            if (neighbor == node) {
                return true;
            }
        }
        return false;
    }

    @Override
    public int nextNeighbor() {
        while (next < neighbors.length && neighbors[next] == NONE) {
            next++;
        }
        return next < neighbors.length ? neighbors[next++] : NONE;
    }

    @Override
    public NodesIterator getNodesOnLevel(int level) throws IOException {
        int[] nodes = IntStream.of(NodesIterator.getSortedNodes(graph.getNodesOnLevel(level)))
                .filter(liveNodes::get)
                .toArray();
        return new ArrayNodesIterator(nodes, nodes.length);
    }

    @Override
    public int size() {
        return graph.size();
    }

    @Override
    public int numLevels() throws IOException {
        return graph.numLevels();
    }

    @Override
    public int entryNode() throws IOException {
        for (int level = numLevels() - 1; level >= 0; level--) {
            NodesIterator nodes = getNodesOnLevel(level);
            if (nodes.hasNext()) {
                return nodes.nextInt();
            }
        }
        return -1;
    }
}
