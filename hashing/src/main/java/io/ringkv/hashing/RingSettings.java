package io.ringkv.hashing;

/**
 * A cluster's ring parameters. Changing any of them moves data, and every process that computes a placement must use
 * the same values. The first two are part of the view.
 *
 * @param replicas the replicas of each slot, if there are enough nodes
 * @param virtualNodesPerWeight points on the ring per unit of weight
 * @param loadBound how far above its fair share a node may be loaded: 0.10 means 10 %
 */
public record RingSettings(int replicas, int virtualNodesPerWeight, double loadBound) {
    public static final RingSettings DEFAULT = new RingSettings(3, 100, 0.10);

    public RingSettings {
        if (replicas < 1) {
            throw new IllegalArgumentException("replicas must be at least 1, not " + replicas);
        }
        if (virtualNodesPerWeight < 1) {
            throw new IllegalArgumentException(
                    "virtual nodes must be at least 1, not " + virtualNodesPerWeight);
        }
        if (!(loadBound >= 0) || Double.isInfinite(loadBound)) {
            throw new IllegalArgumentException(
                    "the load bound must be a finite number of at least 0, not " + loadBound);
        }
    }
}
