package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.client.ChangeListener;
import io.ringkv.client.Following;
import io.ringkv.client.Gap;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScanOptions;
import io.ringkv.client.Value;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;

/** Backups, exports, scans and the change feed with collections, also for the programs of the latest release. */
@Tag("process")
@Tag("full")
class CollectionToolsTest extends SharedClusterTestBase {
    private static final int QUEUE_LENGTH = 10_000;

    @TempDir
    private Path dir;

    private SeededCollections keys;

    @BeforeEach
    void connect() {
        keys = new SeededCollections(node.port(), 0);
    }

    @AfterEach
    void clear() {
        keys.call("FLUSHALL");
        keys.close();
    }

    private static String address() {
        return "127.0.0.1:" + node.port();
    }

    private Tool.Result kv(String input, String... words) {
        return Tool.kv(dir, address(), input, words);
    }

    private static String out(Tool.Result result) {
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.out();
    }

    @Test
    void an_export_of_everything_does_not_omit_a_database() {
        out(kv("", "call", "SET", "first", "v"));
        assertThat(out(kv("", "export"))).contains("first");
        out(kv("", "--database=3", "call", "RPUSH", "other", "v"));

        Tool.Result refused = kv("", "export");

        assertThat(refused.exitCode()).isEqualTo(4);
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).contains("outside database 0, in 3;", "--database");
        assertThat(out(kv("", "--database=0", "export"))).contains("first");
        assertThat(out(kv("", "export", "fir"))).contains("first");
        assertThat(out(kv("", "export", "--match=f*"))).contains("first");
    }

    /** Keeps the queue a run of consecutive numbers, while all its pages are replaced. */
    private static void turnQueue(AtomicBoolean stop) {
        try (SeededCollections writer = new SeededCollections(node.port(), 0)) {
            while (!stop.get()) {
                writer.call(
                        "EVAL",
                        "for i = 1, 200 do redis.call('RPUSH', KEYS[1], redis.call('LPOP', KEYS[1]) + ARGV[1]) end",
                        1,
                        "queue",
                        QUEUE_LENGTH);
            }
        }
    }

    @Test
    void a_backup_under_writes_restores_every_type_exactly_and_repeatably() throws IOException {
        keys.fill();
        keys.fillWithDeadlines();
        keys.fillWithDocumentsAndFilters();
        keys.call("XDEL", "stream5000", "2-1");
        keys.call("XTRIM", "stream30", "MAXLEN", 25);
        Map<String, String> expected = keys.content();
        keys.call(LongStream.range(-2, QUEUE_LENGTH)
                .mapToObj(i -> i == -2 ? "RPUSH" : i == -1 ? "queue" : "" + i)
                .toArray());
        AtomicBoolean stop = new AtomicBoolean();
        CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> turnQueue(stop));
        Tool.Result created = kv("", "backup", "create", dir + "/backups");
        stop.set(true);
        writes.join();
        String backup = out(created).strip();

        keys.call("FLUSHALL");
        out(kv("", "backup", "restore", backup));
        keys.call("LTRIM", "queue", 0, 10);
        keys.call("SET", "stream1", "another type");
        out(kv("", "backup", "restore", backup, "--replace"));

        List<?> queue = keys.list("LRANGE", "queue", 0, -1);
        long first = Long.parseLong(queue.get(0).toString());
        assertThat(queue)
                .isEqualTo(LongStream.range(first, first + QUEUE_LENGTH)
                        .mapToObj(Long::toString)
                        .toList());
        keys.call("DEL", "queue");
        assertThat(keys.content()).isEqualTo(expected);
    }

    @Test
    void an_export_is_loaded_again_and_a_format_without_collections_fails() throws IOException {
        keys.fill();
        keys.fillWithDeadlines();
        keys.fillWithDocumentsAndFilters();
        Map<String, String> expected = keys.content();
        String jsonl = out(kv("", "export"));
        Tool.runOrFail(
                dir,
                "sh",
                "-c",
                "\"$0\" export --format=resp --server=$1 > all.resp",
                Tool.KV,
                address());
        Tool.Result csv = kv("", "export", "--format=csv");
        assertThat(csv.exitCode()).isEqualTo(4);
        assertThat(csv.err()).contains(", which --format=csv cannot hold", "--type=string");
        assertThat(out(kv("", "export", "--format=lines", "--type=string")))
                .isEqualTo("string value\n");

        keys.call("FLUSHALL");
        Tool.Result loaded = kv(jsonl, "load", "-", "--format=jsonl");
        assertThat(loaded.err()).contains("loaded " + expected.size() + " keys");
        assertThat(keys.content()).isEqualTo(expected);

        keys.call("LPUSH", "long elements", "extra");
        out(kv("", "load", dir + "/all.resp"));
        assertThat(keys.content()).isEqualTo(expected);
    }

    @Test
    void scans_filter_by_type_and_never_return_a_collection_as_a_string() {
        keys.call("SET", "a", "1");
        keys.call("HSET", "b", "f", "v");
        keys.call("SADD", "c", "m");
        assertThat(keys.list("SCAN", 0, "TYPE", "HASH").get(1)).isEqualTo(List.of("b"));
        assertThat(keys.list("SCAN", 0, "TYPE", "string").get(1)).isEqualTo(List.of("a"));
        assertThat(out(kv("", "scan", "--type=set"))).isEqualTo("c\n");
        try (RingKvClient client = RingKvClient.connect(address())) {
            ScanOptions values = ScanOptions.ALL.withValues();
            for (CompletableFuture<?> refused : List.of(client.scan(values), client.get("b"))) {
                assertThatThrownBy(refused::join)
                        .cause()
                        .isInstanceOfSatisfying(
                                KvException.class,
                                e -> assertThat(e.code()).isEqualTo("WRONG_TYPE"));
            }
            assertThat(Http.send(node, "GET", "/v1/keys/b", "").statusCode()).isEqualTo(409);
            assertThat(client.scan(values.withLimit(1)).join().keys()).hasSize(1);
            List<ListedKey> all = client.scan(values.ofAnyType()).join().keys();
            assertThat(all)
                    .extracting(ListedKey::type)
                    .containsExactly(ValueType.STRING, ValueType.HASH, ValueType.SET);
            assertThat(all.get(1).value()).isNull();
        }
    }

    @Test
    void a_subscriber_gets_the_type_of_a_collection_and_none_of_its_pages() throws IOException {
        Queue<String> events = new ConcurrentLinkedQueue<>();
        CompletableFuture<Void> started = new CompletableFuture<>();
        ChangeListener listener = new ChangeListener() {
            @Override
            public void changed(byte[] key, Value value) {
                events.add("changed " + new String(key, StandardCharsets.UTF_8));
            }

            @Override
            public void collectionChanged(byte[] key, ValueType type, Version version) {
                events.add(type.typeName() + " " + new String(key, StandardCharsets.UTF_8));
            }

            @Override
            public void deleted(byte[] key, Version version) {
                events.add("deleted " + new String(key, StandardCharsets.UTF_8));
            }

            @Override
            public void missed(Gap gap) {
                events.add("gap");
            }

            @Override
            public void reached(byte[] cursor) {
                started.complete(null);
            }
        };
        try (RingKvClient client = RingKvClient.connect(address());
                Following following = client.follow("", listener);
                RespWire plain = new RespWire(node.port());
                RespWire typed = new RespWire(node.port())) {
            started.join();
            plain.send("FOLLOW\n");
            typed.send("FOLLOW --type=any\n");
            plain.skipThrough("! CURSOR");
            typed.skipThrough("! CURSOR");
            keys.call(LongStream.range(-2, 2_000)
                    .mapToObj(i -> i == -2 ? "SADD" : "{a}" + i)
                    .toArray());
            Await.until("the set is reported", Tool.TIMEOUT, () -> !events.isEmpty());
            plain.skipThrough("! CHANGED {a}-1 v=");
            typed.skipThrough("! CHANGED {a}-1 v=");
            keys.call("SPOP", "{a}-1", 2_000);
            keys.call("SET", "{a}end", "1");
            Await.until(
                    "the string is reported",
                    Tool.TIMEOUT,
                    () -> events.contains("changed {a}end"));
            assertThat(events).containsExactly("set {a}-1", "deleted {a}-1", "changed {a}end");
            assertThat(following.ended()).isNotDone();
        }
    }
}
