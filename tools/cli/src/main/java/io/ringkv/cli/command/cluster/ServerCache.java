package io.ringkv.cli.command.cluster;

import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A per-user cache file of the servers that earlier commands discovered. A command falls back to them if none of its
 * seed addresses responds. Each line has a list of seed addresses, the cluster's id and its servers.
 */
public final class ServerCache {
    private static final int LINES_MAX = 100;
    private static final int SERVERS_MAX = 10;

    /** The servers of one cluster. The id makes servers of any other cluster refuse the client. */
    record CachedCluster(String cluster, List<Address> servers) {}

    private final @Nullable Path file;

    private ServerCache(@Nullable Path file) {
        this.file = file;
    }

    /** Returns the cache in the user's cache directory. Without a home directory, nothing is cached. */
    public static ServerCache of(Map<String, String> env) {
        String home = env.getOrDefault("HOME", env.getOrDefault("LOCALAPPDATA", ""));
        String caches = env.getOrDefault("XDG_CACHE_HOME", home.isEmpty() ? "" : home + "/.cache");
        return new ServerCache(caches.isEmpty() ? null : Path.of(caches, "ringkv", "servers"));
    }

    /** Returns the servers that were discovered through these seed addresses, or null. */
    @Nullable
    CachedCluster lookup(List<Address> seeds) {
        String start = joined(seeds) + " ";
        return lines().stream()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()).split(" ", 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> new CachedCluster(
                        parts[0],
                        Arrays.stream(parts[1].split(",", -1))
                                .map(Address::parse)
                                .toList()))
                .findFirst()
                .orElse(null);
    }

    /** Caches the nodes of a view that are UP. The new line goes first, and the oldest lines are dropped. */
    void save(List<Address> seeds, View view) {
        List<Address> servers = Servers.up(view).stream()
                .limit(SERVERS_MAX)
                .map(Servers.Server::address)
                .toList();
        String start = joined(seeds) + " ";
        String line = start + view.clusterId() + " " + joined(servers);
        List<String> lines = lines();
        if (file == null || servers.isEmpty() || lines.contains(line)) {
            return;
        }
        List<String> kept = new ArrayList<>(List.of(line));
        lines.stream()
                .filter(other -> !other.startsWith(start))
                .limit(LINES_MAX - 1)
                .forEach(kept::add);
        write(file, kept);
    }

    /** Removes each cluster that has one of these servers. */
    public void forget(List<Address> gone) {
        List<String> names = gone.stream().map(Address::toString).toList();
        List<String> lines = lines();
        List<String> kept = lines.stream()
                .filter(line -> Arrays.stream(line.split("[ ,]")).noneMatch(names::contains))
                .toList();
        if (file != null && kept.size() < lines.size()) {
            write(file, kept);
        }
    }

    private static String joined(List<Address> servers) {
        return servers.stream().map(Address::toString).collect(Collectors.joining(","));
    }

    private List<String> lines() {
        try {
            return file == null || !Files.exists(file) ? List.of() : Files.readAllLines(file);
        } catch (IOException e) {
            // The cache is optional; the command still has its seed addresses.
            return List.of();
        }
    }

    private static void write(Path file, List<String> lines) {
        try {
            Path dir = Files.createDirectories(file.toAbsolutePath().getParent());
            Path next = Files.createTempFile(dir, "servers", "");
            Files.write(next, lines);
            // Several commands may write the file at once.
            Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            // A command must not fail because the home directory is read-only.
        }
    }
}
