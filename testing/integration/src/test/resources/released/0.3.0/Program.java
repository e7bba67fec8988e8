import io.ringkv.client.CommandReply;
import io.ringkv.client.KvException;
import io.ringkv.client.Message;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.Subscription;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** A program written against release 0.3.0. It makes each kind of call that is new there, and must never be changed. */
public final class Program {
    private Program() {}

    public static void main(String[] args) throws InterruptedException {
        try (RingKvClient client = RingKvClient.connect(args[0])) {
            commands(client);
            messages(client);
        }
    }

    private static void commands(RingKvClient client) {
        System.out.println("HSET " + client.call("HSET", "lib:cart", "apples", "3").join().integer());
        System.out.println("HGETALL " + client.call("HGETALL", "lib:cart").join().list());
        System.out.println("HGET " + client.call("HGET", "lib:cart", "pears").join().isNil());
        System.out.println("RENAME " + client.call("RENAME", "lib:cart", "lib:order").join().text());
        System.out.println("wrong type " + client.call("LPOP", "lib:order")
                .handle((reply, failure) -> failure instanceof KvException || failure.getCause() instanceof KvException)
                .join());
        CompletableFuture<CommandReply> job = client.call("BLPOP", "lib:jobs", "60");
        client.call("RPUSH", "lib:jobs", "mail").join();
        System.out.println("BLPOP " + job.join());
    }

    private static void messages(RingKvClient client) throws InterruptedException {
        BlockingQueue<Message> received = new LinkedBlockingQueue<>();
        try (Subscription channel = client.subscribe(List.of("lib:news"), received::add).join();
                Subscription pattern = client.subscribeToPatterns(List.of("lib:n*"), received::add).join()) {
            System.out.println("publish " + client.publish("lib:news", "hello").join());
            for (int i = 0; i < 2; i++) {
                System.out.println("received " + new String(received.take().bytes(), StandardCharsets.UTF_8));
            }
        }
    }
}
