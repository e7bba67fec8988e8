package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.transfer.content.CollectionReader;
import io.ringkv.cli.command.transfer.content.CommandServer;
import io.ringkv.cli.command.transfer.content.Definitions;
import io.ringkv.cli.command.transfer.content.KeyWriter;
import io.ringkv.client.RingKvClient;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes the pages of a scan in key order, and fetches the elements of their collections. */
final class PageExporter implements AutoCloseable {
    /** The collections whose first pages are in flight together. */
    private static final int PREFETCH_MAX = 16;

    private final CommonOptions options;
    private final Duration timeout;
    private final KeyWriter writer;
    private final Map<Integer, CommandServer> servers = new HashMap<>();

    /** Connected at the first collection, so that an export of strings starts sooner. */
    private @Nullable RingKvClient client;

    PageExporter(CommonOptions options, Duration timeout, KeyWriter writer) {
        this.options = options;
        this.timeout = timeout;
        this.writer = writer;
    }

    void write(int database, List<ListedKey> page) {
        Deque<CollectionReader> prefetched = new ArrayDeque<>();
        int examined = 0;
        int written = 0;
        for (int i = 0; i < page.size(); i++) {
            ListedKey listed = page.get(i);
            ValueType type = listed.collectionType();
            if (type == null) {
                continue;
            }
            writer.write(page.subList(written, i));
            written = i + 1;
            writer.requireCollections(listed.key(), type);
            for (; examined < page.size() && prefetched.size() < PREFETCH_MAX; examined++) {
                ValueType ahead = page.get(examined).collectionType();
                if (ahead != null) {
                    prefetched.add(new CollectionReader(
                            server(database), page.get(examined).key(), ahead));
                }
            }
            prefetched.remove().read(listed.expiryMs(), writer::write);
        }
        writer.write(page.subList(written, page.size()));
    }

    Definitions definitions() {
        return Definitions.of(client(), timeout);
    }

    private CommandServer server(int database) {
        return servers.computeIfAbsent(
                database, any -> CommandServer.of(client().database(database), timeout));
    }

    private RingKvClient client() {
        if (client == null) {
            client = ClusterClient.connect(options, "kv-export");
        }
        return client;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
