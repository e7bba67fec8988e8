package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.ChangeListener;
import io.ringkv.client.Following;
import io.ringkv.client.Gap;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.Value;
import io.ringkv.hashing.Slots;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.InjectedFaults;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@code kv follow} prints every change of each key, whichever process is killed meanwhile. */
@Tag("process")
@Tag("machine")
@Tag("full")
class FollowTest {
    private static final int KEYS = 300;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Pattern EVENT = Pattern.compile(
            "\\{\"event\":\"(changed|deleted)\",\"key\":\"(key[0-9]+)\"(,\"value\":\"([0-9]+)\")?,\"version\":\"[0-9.]+\"\\}");

    private static final Pattern GAP =
            Pattern.compile("\\{\"event\":\"gap\",\"slots\":\"([0-9,-]+)\"\\}");

    @TempDir
    Path dir;

    private final AtomicBoolean stop = new AtomicBoolean();
    private final AtomicInteger written = new AtomicInteger();
    private final List<Path> outputs = new ArrayList<>();
    private final List<Process> subscribers = new ArrayList<>();

    @AfterEach
    void killSubscribers() {
        subscribers.forEach(Process::destroyForcibly);
    }

    private Process follow(String servers) throws IOException {
        Path output = dir.resolve("events" + outputs.size());
        outputs.add(output);
        List<String> command = List.of(
                Tool.KV,
                "--server",
                servers,
                "follow",
                "--output=jsonl",
                "--cursor-file=" + dir.resolve("cursor"));
        Process subscriber = Tool.builder(dir, command)
                .redirectOutput(output.toFile())
                .redirectError(
                        ProcessBuilder.Redirect.appendTo(dir.resolve("errors").toFile()))
                .start();
        subscribers.add(subscriber);
        return subscriber;
    }

    private CompletableFuture<Void> write(RingKvClient client, InjectedFaults faults) {
        return CompletableFuture.runAsync(() -> {
            Random random = new Random(1);
            for (int attempt = 1; !stop.get(); attempt++) {
                byte[] key = ("key" + random.nextInt(KEYS)).getBytes(UTF_8);
                byte[] value = ("" + attempt).getBytes(UTF_8);
                long sentAt = System.nanoTime();
                try {
                    if (random.nextInt(4) == 0) {
                        client.delete(key).join();
                    } else {
                        client.put(key, value).join();
                    }
                    written.incrementAndGet();
                } catch (CompletionException e) {
                    faults.clientError(sentAt, e.getCause().toString());
                }
                LockSupport.parkNanos(4_000_000);
            }
        });
    }

    private void awaitMore(int writes) {
        int before = written.get();
        Await.until("more writes", TIMEOUT, () -> written.get() >= before + writes);
    }

    /**
     * Returns the keys that result from applying the printed events. A killed process may have truncated its last line.
     */
    private Map<String, String> replayOutput() throws IOException {
        Map<String, String> replayOutput = new TreeMap<>();
        for (Path output : outputs) {
            String text = Files.readString(output);
            text.substring(0, text.lastIndexOf('\n') + 1).lines().forEach(line -> {
                Matcher gap = GAP.matcher(line);
                if (gap.matches()) {
                    SlotSet slots = SlotSet.parse(gap.group(1));
                    replayOutput
                            .keySet()
                            .removeIf(key -> slots.contains(Slots.of(key.getBytes(UTF_8))));
                    return;
                }
                Matcher event = EVENT.matcher(line);
                assertThat(event.matches()).as(line).isTrue();
                if (event.group(1).equals("changed")) {
                    replayOutput.put(event.group(2), event.group(4));
                } else {
                    replayOutput.remove(event.group(2));
                }
            });
        }
        return replayOutput;
    }

    /** A mirror of all keys, maintained through the Java library. */
    private static final class MirrorListener implements ChangeListener {
        private final Map<String, String> keys = new ConcurrentHashMap<>();
        private final CompletableFuture<Void> started = new CompletableFuture<>();

        @Override
        public void changed(byte[] key, Value value) {
            keys.put(new String(key, UTF_8), value.text());
        }

        @Override
        public void deleted(byte[] key, Version version) {
            keys.remove(new String(key, UTF_8));
        }

        @Override
        public void missed(Gap gap) {
            keys.keySet().removeIf(key -> gap.covers(key.getBytes(UTF_8)));
        }

        @Override
        public void reached(byte[] cursor) {
            started.complete(null);
        }
    }

    private static Map<String, String> storedKeys(RingKvClient client) {
        Map<String, String> storedKeys = new TreeMap<>();
        for (int i = 0; i < KEYS; i++) {
            String key = "key" + i;
            client.get(key).join().ifPresent(value -> storedKeys.put(key, value.text()));
        }
        return storedKeys;
    }

    @Test
    void everyChangeIsPrintedWhicheverProcessIsKilled() throws Exception {
        try (RealCluster cluster = RealCluster.embedded(3, "n1", "n2", "n3")) {
            String servers = cluster.nodes().stream()
                    .map(node -> "127.0.0.1:" + node.port())
                    .collect(Collectors.joining(","));
            try (RingKvClient client = RingKvClient.connect(servers)) {
                Process subscriber = follow(servers);
                Await.until("a cursor", TIMEOUT, () -> Files.exists(dir.resolve("cursor")));
                MirrorListener mirror = new MirrorListener();
                Following following = client.follow("key", mirror);
                mirror.started.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                CompletableFuture<Void> writing = write(client, cluster.faults());
                for (RealServer node : cluster.nodes()) {
                    awaitMore(200);
                    node.kill9();
                    awaitMore(200);
                    node.embedded(true).start();
                    cluster.awaitHealthy();
                }
                subscriber.destroyForcibly().waitFor();
                awaitMore(200);
                subscriber = follow(servers);
                awaitMore(200);
                stop.set(true);
                writing.join();
                Map<String, String> storedKeys = storedKeys(client);
                Await.until("every change", TIMEOUT, () -> replayOutput().equals(storedKeys));
                Await.until(
                        "the Java listener has every change",
                        TIMEOUT,
                        () -> mirror.keys.equals(storedKeys));
                assertThat(following.ended()).isNotDone();
                following.close();
                assertThat(following.ended()).isCompleted();
                assertThat(Files.readString(dir.resolve("errors"))).contains("resuming at another");
                System.out.println(
                        written + " writes, and " + storedKeys.size() + " keys in the end");
                subscriber.destroyForcibly().waitFor();
            }
        }
    }
}
