package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.LargeValues;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.transfer.redis.source.RedisAddress;
import io.ringkv.protocol.Limits;

import java.nio.file.Path;
import java.util.Map;

/**
 * The properties of the target cluster that a load needs.
 *
 * @param cluster the cluster's id; versions are only meaningful within one cluster
 * @param database the target database
 * @param limits the sizes of values that every node accepts
 */
public record Destination(String cluster, int database, Limits limits) {
    public static Destination of(CommonOptions options, int database) {
        try (ClusterClient cluster = ClusterClient.of(options)) {
            return new Destination(
                    cluster.view().clusterId(), database, LargeValues.smallestLimits(cluster));
        }
    }

    /** Returns the file with the list of copied keys, in this user's cache directory. */
    public Path copiedKeysFile(RedisAddress from, Map<String, String> env) {
        String home = env.getOrDefault("HOME", env.getOrDefault("LOCALAPPDATA", ""));
        String caches = env.getOrDefault(
                "XDG_CACHE_HOME",
                home.isEmpty() ? System.getProperty("java.io.tmpdir", "") : home + "/.cache");
        String name = cluster + (database == 0 ? "" : "-" + database) + "-"
                + from.toString().replaceAll("[^A-Za-z0-9.-]", "_");
        return Path.of(caches, "ringkv", "copied-" + name);
    }
}
