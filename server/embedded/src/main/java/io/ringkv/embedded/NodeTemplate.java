package io.ringkv.embedded;

import io.ringkv.node.server.Heap;
import io.ringkv.node.server.NodeOptions;
import io.ringkv.node.server.NodeSettings;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.LogFormat;
import io.ringkv.runtime.process.Problems;
import io.ringkv.runtime.process.ServerSecret;
import io.ringkv.runtime.stats.SlowLog;

import picocli.CommandLine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What the settings of a cluster's nodes have in common. */
final class NodeTemplate {
    private static final List<String> OWN_OPTIONS =
            List.of("--store", "--shards", "--cluster-port");

    /** A node needs this for its default limits. It takes only a fraction while it has little data. */
    private static final long HEAP_BYTES_MIN = 128L << 20;

    private final List<String> options;
    private final Heap heap;
    private final ServerSecret secret;

    /**
     * @param isTemporary whether the data is deleted when the cluster closes, so that no sync can save anything
     * @throws IllegalArgumentException if an option is wrong
     */
    NodeTemplate(
            List<String> given,
            int nodes,
            boolean inMemory,
            boolean isTemporary,
            ServerSecret secret) {
        this.secret = secret;
        for (String word : given) {
            if (OWN_OPTIONS.contains(word.split("=", 2)[0])) {
                throw new IllegalArgumentException(
                        word + " is not available in an embedded cluster");
            }
        }
        options = new ArrayList<>(given);
        options.addAll(List.of("--shards=1", inMemory ? "--store=memory" : "--store=log"));
        if (isTemporary && given.stream().noneMatch(word -> word.startsWith("--durability"))) {
            options.add("--durability=os");
        }
        // The other half is the application's.
        heap = new Heap(
                Math.max(HEAP_BYTES_MIN, Runtime.getRuntime().maxMemory() / 2 / nodes), true);
    }

    /**
     * @param port 0 for a free one, as for the cluster port
     * @throws IllegalArgumentException if an option is wrong
     */
    NodeSettings settings(
            String id, Path directory, int port, int clusterPort, int coordinatorPort) {
        List<String> words = new ArrayList<>(options);
        words.add("--cluster-port=" + clusterPort);
        NodeOptions parsed = new NodeOptions(heap);
        try {
            new CommandLine(parsed).parseArgs(words.toArray(String[]::new));
        } catch (CommandLine.ParameterException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        Problems problems = new Problems();
        NodeSettings settings = parsed.read(
                problems,
                id,
                new ListenOptions.Listen(
                        Address.LOOPBACK,
                        port,
                        null,
                        directory,
                        secret,
                        null,
                        LogFormat.TEXT,
                        SlowLog.SLOW_AFTER,
                        new ListenOptions.Http(Address.LOOPBACK, 0, List.of()),
                        null),
                List.of(new Address(Address.LOOPBACK, coordinatorPort)));
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", problems.all()));
        }
        return settings;
    }

    /** @throws IllegalArgumentException if an option is wrong */
    void check() {
        settings("n1", Path.of(""), 0, 0, 1);
    }
}
