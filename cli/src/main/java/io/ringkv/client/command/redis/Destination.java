package io.ringkv.client.command.redis;

import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.LargeValues;
import io.ringkv.client.command.invocation.CommonOptions;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import java.nio.file.Path;
import java.util.Map;

/**
 * The properties of the target cluster that a load needs.
 *
 * @param cluster the cluster's id; versions are only meaningful within one cluster
 * @param database the target database
 * @param valueBytesMax the largest value that every node accepts
 */
record Destination(String cluster, int database, long valueBytesMax) {
    static Destination of(CommonOptions options) {
        try (Cluster cluster = Cluster.of(options)) {
            View view = cluster.view();
            // Ignore a node that does not reply. If it is reached through another node, it refuses
            // an oversized value then.
            long minLimit = view.members().stream()
                    .filter(Member::isUp)
                    .mapToLong(node -> LargeValues.maxValueBytes(
                                    cluster, node, options.requestTimeout())
                            .orElse(Long.MAX_VALUE))
                    .min()
                    .orElse(Limits.DEFAULT.valueBytesMax());
            return new Destination(view.clusterId(), options.database(), minLimit);
        }
    }

    /** Returns the file with the list of copied keys, in this user's cache directory. */
    Path copiedKeysFile(RedisAddress from, Map<String, String> env) {
        String home = env.getOrDefault("HOME", env.getOrDefault("LOCALAPPDATA", ""));
        String caches = env.getOrDefault(
                "XDG_CACHE_HOME",
                home.isEmpty() ? System.getProperty("java.io.tmpdir", "") : home + "/.cache");
        String name = cluster + (database == 0 ? "" : "-" + database) + "-"
                + from.toString().replaceAll("[^A-Za-z0-9.-]", "_");
        return Path.of(caches, "ringkv", "copied-" + name);
    }
}
