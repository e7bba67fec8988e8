package io.ringkv.server.redis;

import io.ringkv.hashing.Slots;
import io.ringkv.model.access.Login;
import io.ringkv.model.settings.Eviction;
import io.ringkv.model.settings.Setting;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.server.NodeProcess;
import io.ringkv.node.server.NodeSettings;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.auth.PasswordHash;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.NodeAccess;
import io.ringkv.runtime.process.ServerDirectory;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.runtime.process.ToolProcess;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Loads the files of Redis into a cluster that was never written to, by running {@code kv load} as a temporary user. The setting
 * {@code initial-load} names this server until the load is complete. It makes all nodes refuse other clients, and makes the next
 * start begin again. A file that is neither {@linkplain KnownFiles known} nor loaded stops the server.
 */
final class InitialLoad implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InitialLoad.class);

    /** It is part of the command line, which every package has beside the server. */
    private static final String KV = "io.ringkv.cli.command.Kv";

    private final String id;
    private final RedisFiles files;
    private final KnownFiles known;
    private final NodeSettings settings;
    private final MetadataClient cluster;
    private final String password = PasswordHash.randomHex(24);
    private volatile @Nullable Process process;

    /** Whether the node has never run, so that the server either forms its cluster or joins one. */
    private final boolean isNewNode;

    private @Nullable Path unannounced;
    private boolean isLoaded;

    InitialLoad(
            String id,
            RedisFiles files,
            KnownFiles known,
            NodeSettings settings,
            MetadataClient cluster) {
        this.id = id;
        this.files = files;
        this.known = known;
        this.settings = settings;
        this.cluster = cluster;
        isNewNode = !ServerDirectory.hasServerFiles(settings.listen().dataDir());
    }

    /** Call it before the node starts. A coordinator that rebuilds its metadata waits for the node, and accepts no change until then. */
    void findFile(boolean isRebuilding) throws IOException, InterruptedException {
        Path file = known.toLoad();
        Path log = files.log();
        if (file == null && log != null && !known.has(log)) {
            throw new ServerMain.OperatorError(
                    "there is no " + files.snapshot() + ", and " + log
                            + " may be outdated, because appendonly is off. Add appendonly yes to load it, or move it away to start without it",
                    null);
        }
        if (file == null) {
            LOG.info("there is no data of Redis to load in {}", files.dir().toAbsolutePath());
        } else if (known.has(file)) {
            LOG.info(
                    "{} is not loaded, because it has not changed since this server last saw it",
                    file);
        } else {
            unannounced = file;
        }
        // No client may write to a new cluster first. But the cluster of an older node would
        // wait for that node to confirm the change.
        if (isNewNode && !isRebuilding) {
            announce();
        }
    }

    /** Call it before clients are admitted. */
    void announce() throws IOException, InterruptedException {
        Path file = unannounced;
        unannounced = null;
        if (file == null || cluster.currentCatalog().settings().loadingServer().equals(id)) {
            return;
        }
        ListenOptions.Tls tls = settings.listen().tls();
        if (tls != null && tls.required()) {
            if (!isNewNode && known.isSavedByNeighbor(file)) {
                return;
            }
            throw new ServerMain.OperatorError(
                    file
                            + " cannot be loaded with --tls-required; add that option after the load, or move the file away and use kv load",
                    null);
        }
        known.setUnchecked(true);
        String refusal = cluster.tryChange(MetadataClient.set(Setting.INITIAL_LOAD, id));
        if (refusal != null) {
            skipOrExit(file, refusal);
        }
    }

    private void skipOrExit(Path file, String reason) throws IOException {
        if (!isNewNode && !known.isSavedByNeighbor(file)) {
            throw new ServerMain.OperatorError(
                    file + " is new to this server, but cannot be loaded: " + reason
                            + ". Move it away, start the server, and add its keys with kv load. To serve only that file, delete RingKV's data directories instead",
                    null);
        }
        LOG.warn("{} is not loaded: {}. If its data is missing, use kv load", file, reason);
        known.addAll();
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
            return;
        }
        LOG.info(
                "clients wait until {} has loaded its files of Redis",
                cluster.catalog().settings().loadingServer());
        while (cluster.catalog().settings().isLoading()) {
            Thread.sleep(MetadataClient.POLL.toMillis());
        }
    }

    private boolean isOwn() throws InterruptedException {
        return cluster.catalog().settings().loadingServer().equals(id);
    }

    /** Admits the clients, if this server has loaded its files. Call it once the settings are applied. */
    void finish(NodeProcess node) throws InterruptedException {
        if (isLoaded) {
            requireRoom(node);
            admitClients();
            LOG.info("the data of Redis is loaded, and clients are served");
        }
    }

    private void admitClients() throws InterruptedException {
        cluster.change(MetadataClient.set(Setting.INITIAL_LOAD, ""), "finish the load");
    }

    /** Some data takes more space than in Redis, and the limit applies as soon as the load ends. */
    private void requireRoom(NodeProcess node) throws InterruptedException {
        StoreLimit limit = settings.storeLimit()
                .with(cluster.catalog().settings().with(Setting.INITIAL_LOAD, null), false);
        long used = ask(node, Request.builder(Verb.STATS)).items().stream()
                .filter(item -> item.word(0).equals("store-bytes"))
                .mapToLong(item -> Long.parseLong(item.word(1)))
                .sum();
        if (used <= limit.bytesMax()) {
            return;
        }
        String problem =
                "the data takes " + used + " bytes here, but maxmemory is " + limit.bytesMax();
        if (limit.eviction() != Eviction.NOEVICTION && !files.partial()) {
            throw failure(problem
                    + ", so keys would be evicted; raise it, or add --partial to accept that");
        }
        LOG.warn("{}; keys will be evicted or writes refused until you raise it", problem);
    }

    private Reply ask(NodeProcess node, Request.Builder request) throws InterruptedException {
        Reply reply = cluster.call(node::submit, request.build());
        if (reply.isError()) {
            throw failure("the data cannot be measured: " + reply.text());
        }
        return reply;
    }

    private boolean hasKeys(NodeProcess node) throws InterruptedException {
        for (int database = 0; database < Slots.DATABASES; database++) {
            if (ask(node, Request.builder(Verb.COUNT).option(Option.DB, database))
                            .longField("keys", 0)
                    > 0) {
                return true;
            }
        }
        return false;
    }

    private void load(NodeProcess node) throws IOException, InterruptedException {
        Path file = known.toLoad();
        if (file == null) {
            throw failure("the files of Redis are gone, and their load is incomplete");
        }
        awaitNode(node);
        boolean isFirstAttempt = known.isUnchecked();
        if (isFirstAttempt && hasKeys(node)) {
            admitClients();
            skipOrExit(file, "the cluster has been written to");
            return;
        }
        known.setUnchecked(false);
        known.addAll();
        LOG.info("loading {}", file);
        String hash = PasswordHash.ofGenerated(password).text();
        cluster.change(
                MetadataClient.setUser(
                        Login.LOADER, List.of("on", "#" + hash, "~*", "+@all", "-@admin")),
                "start the load");
        awaitNode(node);
        if (!isFirstAttempt) {
            kv(node, file, "call", "FLUSHALL");
            kv(node, file, "call", "FUNCTION", "FLUSH");
        }
        boolean isSnapshot = file.equals(files.snapshot());
        kv(
                node,
                file,
                "load",
                file.toString(),
                "--format=" + (isSnapshot ? "rdb" : "aof"),
                "--partial=" + files.partial(),
                "--allow-truncated=" + files.allowsTruncation());
        deleteUser();
        isLoaded = true;
    }

    private void awaitNode(NodeProcess node) throws InterruptedException {
        while (!node.isReadyFor(cluster.version())) {
            cluster.pause("the cluster has not formed yet");
        }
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
