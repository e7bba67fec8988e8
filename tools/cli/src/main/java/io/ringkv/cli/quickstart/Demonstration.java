package io.ringkv.cli.quickstart;

import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.ReadOptions;
import io.ringkv.client.Value;
import io.ringkv.client.WriteOptions;
import io.ringkv.client.Written;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The quickstart's demo: shows that a write survives the failure of the node that accepted it. */
final class Demonstration {
    private static final String FIRST = "demo:first";
    private static final int KEYS_MAX = 1_000;
    private static final String SECOND = "demo:second";

    private final LocalCluster localCluster;
    private final Launcher launcher;
    private final List<ServerProcess> servers;
    private final Consumer<String> log;

    Demonstration(
            LocalCluster localCluster,
            Launcher launcher,
            List<ServerProcess> servers,
            Consumer<String> log) {
        this.localCluster = localCluster;
        this.launcher = launcher;
        this.servers = servers;
        this.log = log;
    }

    void run() throws IOException {
        log.accept("");
        if (nodes().size() < 3) {
            put(FIRST, "written while every node was there");
            get(FIRST);
            log.accept(
                    "a cluster of fewer than three nodes cannot tolerate a failure, so the demo kills none");
            return;
        }
        String first = keyWithManagedPrimary();
        put(first, "written while every node was there");
        ServerProcess victim = Objects.requireNonNull(primaryOf(first));
        victim.handle().ifPresent(ProcessHandle::destroyForcibly);
        log.accept("killed " + victim.name() + ", the primary of " + first);
        get(first);
        put(SECOND, "written while " + victim.name() + " was dead");
        LocalCluster.await(() -> !victim.isRunning(), LocalCluster.TIMEOUT.toMillis());
        launcher.restart(victim, servers);
        log.accept("started " + victim.name() + " again");
        get(first);
        get(SECOND);
    }

    private List<ServerProcess> nodes() {
        return servers.stream().filter(ServerProcess::isNode).toList();
    }

    /**
     * Returns a key whose primary was started by the quickstart. A manually added node cannot be killed and restarted
     * from here.
     */
    private String keyWithManagedPrimary() throws IOException {
        String key = FIRST;
        for (int i = 1; primaryOf(key) == null && i < KEYS_MAX; i++) {
            key = FIRST + i;
        }
        return key;
    }

    private @Nullable ServerProcess primaryOf(String key) throws IOException {
        Reply reply = LocalCluster.get(ProtocolAccess.send(
                localCluster.client(),
                Request.builder(Verb.GET_NODES_FOR_KEY).argument(key).build(),
                LocalCluster.TIMEOUT));
        String primary = reply.items().isEmpty() ? "" : reply.items().get(0).word(1);
        return servers.stream()
                .filter(server -> server.name().equals(primary))
                .findFirst()
                .orElse(null);
    }

    private void put(String key, String value) throws IOException {
        WriteOptions options = WriteOptions.DEFAULT.withTimeout(LocalCluster.TIMEOUT);
        Written written = LocalCluster.get(localCluster.client().put(key, value, options));
        String acks = written.acks().isEmpty() ? "" : " acks=" + written.acks();
        log.accept("PUT " + key + "    OK v=" + written.version() + acks);
    }

    private void get(String key) throws IOException {
        ReadOptions options = ReadOptions.DEFAULT.withTimeout(LocalCluster.TIMEOUT);
        Optional<Value> value = LocalCluster.get(
                localCluster.client().get(key.getBytes(StandardCharsets.UTF_8), options));
        log.accept("GET " + key + "    " + value.map(Value::text).orElse("NOT_FOUND"));
    }
}
