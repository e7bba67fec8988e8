import io.ringkv.client.Batch;
import io.ringkv.client.BatchResults;
import io.ringkv.client.ChangeListener;
import io.ringkv.client.Following;
import io.ringkv.client.Gap;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScanOptions;
import io.ringkv.client.Value;
import io.ringkv.client.WriteOptions;
import io.ringkv.protocol.record.Version;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** A program written against release 0.2.0. It prints the result of each kind of call, and must never be changed. */
public final class Program {
    private Program() {}

    public static void main(String[] args) throws InterruptedException {
        try (RingKvClient client = RingKvClient.connect(args[0])) {
            keys(client);
            severalKeys(client);
            changes(client);
            show("deleteAll", client.deleteAll("lib:", Duration.ofSeconds(30)));
        }
    }

    private static void keys(RingKvClient client) {
        Version first = client.put("lib:a", "1").join().version();
        show("get", client.get("lib:a").thenApply(value -> value.orElseThrow().text()));
        show("compareAndSet", client.compareAndSet(bytes("lib:a"), first, bytes("2"))
                .thenApply(written -> written.version().compareTo(first) > 0));
        show("ifAbsent", client.put("lib:a", "3", WriteOptions.DEFAULT.ifAbsent())
                .handle((written, failure) -> cause(failure).getClass().getSimpleName()));
        show("increment", client.increment("lib:a", 40));
        show("append", client.append("lib:a", "!"));
        show("expire", client.expire("lib:a", Duration.ofHours(1)));
        show("timeToLive", client.get("lib:a").thenApply(value -> value.orElseThrow().timeToLive().isPresent()));
        show("persist", client.persist("lib:a"));
        show("delete", client.delete("lib:a"));
        show("exists", client.exists("lib:a"));
    }

    private static void severalKeys(RingKvClient client) {
        Batch batch = new Batch().put("lib:{c}owner", "alice").increment("lib:{c}items", 2);
        BatchResults results = client.apply(batch).join();
        System.out.println("batch " + results.number(1));
        show("scan", client.scan(ScanOptions.ofPrefix("lib:"))
                .thenApply(page -> page.keys().stream().map(one -> text(one.key())).toList()));
        client.database(7).put("lib:b", "v").join();
        show("count", client.database(7).count());
    }

    private static void changes(RingKvClient client) throws InterruptedException {
        CompletableFuture<Void> subscribed = new CompletableFuture<>();
        BlockingQueue<String> changes = new LinkedBlockingQueue<>();
        ChangeListener listener = new ChangeListener() {
            @Override
            public void changed(byte[] key, Value value) {
                changes.add(text(key) + "=" + value.text());
            }

            @Override
            public void deleted(byte[] key, Version version) {
                changes.add(text(key) + " deleted");
            }

            @Override
            public void missed(Gap gap) {
                changes.add("missed");
            }

            @Override
            public void reached(byte[] cursor) {
                subscribed.complete(null);
            }
        };
        try (Following following = client.follow("lib:followed", listener)) {
            subscribed.join();
            client.put("lib:followed", "v").join();
            System.out.println("follow " + changes.take());
        }
    }

    private static Throwable cause(Throwable failure) {
        return failure.getCause() == null ? failure : failure.getCause();
    }

    private static void show(String call, CompletableFuture<?> result) {
        System.out.println(call + " " + result.join());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
