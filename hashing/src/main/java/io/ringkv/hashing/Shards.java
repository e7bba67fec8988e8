package io.ringkv.hashing;

/**
 * The ids of shards. A node is one process, and runs one or more shards. Each shard is a member of the cluster with its
 * own store. The first shard of node {@code n1} has the id {@code n1}, and the others {@code n1@1}, {@code n1@2} and so
 * on. No node id contains the separator.
 */
public final class Shards {
    public static final int MAX = 64;

    private static final char SEPARATOR = '@';

    private Shards() {}

    public static String id(String node, int index) {
        return index == 0 ? node : node + SEPARATOR + index;
    }

    public static String nodeOf(String shard) {
        return shard.substring(0, nodeLength(shard));
    }

    /** Returns 0 for the first shard of a node. */
    public static int indexOf(String shard) {
        int start = nodeLength(shard) + 1;
        return start > shard.length() ? 0 : Integer.parseInt(shard, start, shard.length(), 10);
    }

    public static boolean sameNode(String one, String other) {
        int length = nodeLength(one);
        return length == nodeLength(other) && one.regionMatches(0, other, 0, length);
    }

    /** Whether the text is a valid id of a shard, provided that the id of its node is valid. */
    public static boolean hasValidIndex(String shard) {
        String index = shard.substring(nodeLength(shard));
        return index.isEmpty() || index.matches(SEPARATOR + "[1-9][0-9]?") && indexOf(shard) < MAX;
    }

    private static int nodeLength(String shard) {
        int separator = shard.indexOf(SEPARATOR);
        return separator < 0 ? shard.length() : separator;
    }
}
