package io.ringkv.server.redis;

import io.ringkv.node.server.NodeProcess;
import io.ringkv.node.server.NodeSettings;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.access.Setting;
import io.ringkv.runtime.auth.PasswordHash;
import io.ringkv.runtime.process.Address;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.NodeAccess;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.runtime.process.ToolProcess;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Loads the files of Redis into a new cluster, by running {@code kv load} as a temporary user. The setting {@code initial-load}
 * names this server from before the cluster forms until the load is complete. It makes all nodes refuse other clients, and
 * makes the next start begin again.
 */
final class InitialLoad implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InitialLoad.class);

    /** It is part of the command line, which every package has beside the server. */
    private static final String KV = "io.ringkv.client.command.Kv";

    private final String id;
    private final RedisConfig config;
    private final NodeSettings settings;
    private final MetadataClient cluster;
    private final String password = PasswordHash.randomHex(24);
    private volatile @Nullable Process process;
    private boolean isFirstAttempt;
    private boolean isLoaded;

    InitialLoad(String id, RedisConfig config, NodeSettings settings, MetadataClient cluster) {
        this.id = id;
        this.config = config;
        this.settings = settings;
        this.cluster = cluster;
    }

    /** Call it before the node starts, and so before it can form a cluster. */
    void announce() throws InterruptedException {
        Path file = dataFile();
        if (file == null) {
            LOG.info(
                    "there is no data of Redis to load: found none of {}",
                    config.dataFiles().stream().map(Path::toAbsolutePath).toList());
            return;
        }
        ListenOptions.Tls tls = settings.listen().tls();
        if (tls != null && tls.required()) {
            throw new ServerMain.OperatorError(
                    file
                            + " cannot be loaded with --tls-required; add that option after the first start, or move the file away and use kv load",
                    null);
        }
        isFirstAttempt = !cluster.users().settings().isLoading();
        String refusal = cluster.tryChange(MetadataClient.set(Setting.INITIAL_LOAD, id));
        if (refusal != null) {
            LOG.warn("{} is not loaded: {}. If its data is missing, use kv load", file, refusal);
        }
    }

    /** Returns null if Redis has left no data. */
    private @Nullable Path dataFile() {
        for (Path file : config.dataFiles()) {
            try {
                Files.newInputStream(file).close();
                return file.toAbsolutePath();
            } catch (NoSuchFileException e) {
                LOG.debug("there is no {}", file);
            } catch (IOException e) {
                throw new ServerMain.OperatorError(
                        "the data of Redis in " + file + " cannot be read: "
                                + FileProblem.whyAndWhatToDo(e),
                        e);
            }
        }
        return null;
    }

    /** Loads the data if it is up to this server, and otherwise waits for the server that does. */
    void runOrAwait(NodeProcess node) throws IOException, InterruptedException {
        // This disconnects the loader of an earlier start, which may have survived its server. And
        // the leader's reply rules
        // out an outdated setting, for which a finished load would be flushed.
        if (isOwn()) {
            deleteUser();
        }
        if (isOwn()) {
            load(node);
            isLoaded = true;
            warnIfAboveLimit(node);
            return;
        }
        LOG.info(
                "clients wait until {} has loaded its files of Redis",
                cluster.users().settings().loadingServer());
        while (cluster.users().settings().isLoading()) {
            Thread.sleep(MetadataClient.POLL.toMillis());
        }
    }

    private boolean isOwn() throws InterruptedException {
        return cluster.users().settings().loadingServer().equals(id);
    }

    /** Admits the clients, if this server has loaded its files. */
    void finish() throws InterruptedException {
        if (isLoaded) {
            cluster.change(MetadataClient.set(Setting.INITIAL_LOAD, ""), "finish the load");
            LOG.info("the data of Redis is loaded, and clients are served");
        }
    }

    private void warnIfAboveLimit(NodeProcess node) {
        long limit = Long.parseLong(config.settings().getOrDefault(Setting.MAXMEMORY, "0"));
        long used = node.submit(Request.of(Verb.STATS)).join().items().stream()
                .filter(item -> item.word(0).equals("store-bytes"))
                .mapToLong(item -> Long.parseLong(item.word(1)))
                .sum();
        if (limit > 0 && used > limit) {
            LOG.warn(
                    "the data takes {} bytes here, but maxmemory is {}; keys will be evicted or writes refused until you raise it",
                    used,
                    limit);
        }
    }

    private void load(NodeProcess node) throws IOException, InterruptedException {
        Path file = dataFile();
        if (file == null) {
            throw failure("the files of Redis are gone, and their load is incomplete");
        }
        LOG.info("loading {}", file);
        String hash = PasswordHash.ofGenerated(password).text();
        cluster.change(
                MetadataClient.setUser(
                        Login.LOADER, List.of("on", "#" + hash, "~*", "+@all", "-@admin")),
                "start the load");
        while (!node.isReadyFor(cluster.version())) {
            cluster.pause("the cluster has not formed yet");
        }
        if (!isFirstAttempt) {
            kv(node, file, "call", "FLUSHALL");
            kv(node, file, "call", "FUNCTION", "FLUSH");
        }
        boolean isSnapshot = file.equals(config.snapshot().toAbsolutePath());
        kv(
                node,
                file,
                "load",
                file.toString(),
                "--format=" + (isSnapshot ? "rdb" : "aof"),
                "--partial=" + config.partial(),
                "--allow-truncated=" + config.allowsTruncation());
        deleteUser();
    }

    private void deleteUser() throws InterruptedException {
        cluster.change(
                Request.builder(Verb.DELETE_USER).argument(Login.LOADER), "delete " + Login.LOADER);
    }

    private void kv(NodeProcess node, Path file, String... command)
            throws IOException, InterruptedException {
        Address address = NodeAccess.of(settings.listen(), node.port(), "").node();
        ProcessBuilder builder = ToolProcess.builder(
                settings.backupMemoryMib(),
                ToolProcess.LOG_PROGRESS_PROPERTY + "=true",
                KV,
                "--server=" + address,
                "--timeout=60s");
        builder.command().addAll(List.of(command));
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("KV_") || name.startsWith("RINGKV_"));
        builder.environment()
                .putAll(Map.of("RINGKV_USER", Login.LOADER, "RINGKV_PASSWORD", password));
        Process started = builder.start();
        process = started;
        started.getOutputStream().close();
        String last = "";
        try (BufferedReader lines = started.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                last = line;
                if (!line.equals("OK")) {
                    LOG.info("{}: {}", file.getFileName(), line);
                }
            }
        }
        if (started.waitFor() != 0) {
            throw failure(file + " cannot be loaded: " + last);
        }
    }

    private static ServerMain.OperatorError failure(String problem) {
        return new ServerMain.OperatorError(
                problem
                        + ". The next start loads everything again. To start empty, move the files of Redis away, and delete RingKV's data directories",
                null);
    }

    @Override
    public void close() {
        Process running = process;
        if (running != null) {
            running.destroy();
        }
    }
}
