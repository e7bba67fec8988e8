package io.ringkv.integration.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.client.CommandReply;
import io.ringkv.client.Message;
import io.ringkv.client.MessageListener;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.Subscription;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;

/** Blocking commands, publishing and subscribing from {@code kv} and the Java library. */
@Timeout(180)
class TypedWaitsAndMessagesTest extends SharedClusterTestBase {
    private final String server = "127.0.0.1:" + node.port();
    private final RingKvClient client = RingKvClient.connect(server);

    @AfterEach
    void closeClient() {
        client.close();
    }

    private Tool.Result kv(String input, String... words) {
        return Tool.kv(cluster.dir(), server, input, words);
    }

    private FutureTask<Tool.Result> startKv(String input, String... words) {
        FutureTask<Tool.Result> result = new FutureTask<>(() -> kv(input, words));
        new Thread(result, "kv").start();
        return result;
    }

    private static void awaitWaiters(int count) {
        Await.until(count + " clients wait", Tool.TIMEOUT, () -> {
            int waiters = 0;
            for (int port : ports()) {
                try (RespWire wire = new RespWire(port, Tool.TIMEOUT)) {
                    String info = wire.call("INFO", "clients");
                    waiters += Integer.parseInt(
                            info.replaceAll("(?s).*\\sblocked_clients:(\\d+).*", "$1"));
                }
            }
            return waiters == count;
        });
    }

    @Test
    void the_library_waits_without_delaying_other_calls() {
        RingKvClient database = client.database(2);
        CompletableFuture<CommandReply> job = database.call("BLPOP", "empty", "jobs", "0");
        awaitWaiters(1);
        assertThat(database.call("RPUSH", "jobs", "first").join().integer()).isEqualTo(1);
        assertThat(job.join().list()).map(CommandReply::text).containsExactly("jobs", "first");
        assertThat(database.call("BLPOP", "jobs", "0.05").join().isNil()).isTrue();
        assertThatThrownBy(() -> database.call("BLPOP", "jobs", "-1").join())
                .hasMessageContaining("timeout is negative");
    }

    @Test
    void a_cancelled_or_interrupted_wait_takes_no_element() {
        CompletableFuture<CommandReply> cancelled = client.call("BLPOP", "kept", "0");
        CompletableFuture<CommandReply> interrupted = client.call("BLPOP", "kept", "0");
        awaitWaiters(2);
        cancelled.cancel(false);
        Thread.currentThread().interrupt();
        assertThatThrownBy(interrupted::get).isInstanceOf(InterruptedException.class);
        awaitWaiters(0);
        client.call("RPUSH", "kept", "job").join();
        assertThat(client.call("LPOP", "kept").join().text()).isEqualTo("job");
    }

    @Test
    void the_library_subscribes_again_and_reports_the_gap() throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        MessageListener listener = new MessageListener() {
            @Override
            public void received(Message message) {
                events.add(message.pattern().orElse("") + " " + message);
            }

            @Override
            public void missed() {
                events.add("missed");
            }
        };
        Subscription subscription =
                client.subscribeToPatterns(List.of("java:*"), listener).join();
        assertThat(client.publish("java:a b", "one").join()).isEqualTo(1);
        assertThat(events.take()).isEqualTo("java:* java:a b one");

        client.call("CLIENT", "KILL", "TYPE", "pubsub").join();
        assertThat(events.take()).isEqualTo("missed");
        assertThat(client.publish("java:c", "two").join()).isPositive();
        assertThat(events.take()).isEqualTo("java:* java:c two");

        subscription.close();
        awaitNoReceiver("java:c");
    }

    @Test
    void a_listener_that_throws_ends_its_subscription() {
        Subscription subscription = client.subscribe(List.of("broken"), message -> {
                    throw new IllegalStateException(message.text());
                })
                .join();
        client.publish("broken", "boom").join();
        assertThatThrownBy(() -> subscription.ended().join()).hasRootCauseMessage("boom");
        awaitNoReceiver("broken");
        assertThatThrownBy(() -> client.subscribe(List.of("x".repeat(9_000)), message -> {})
                        .join())
                .hasMessageContaining("bytes");
    }

    private void awaitNoReceiver(String channel) {
        Await.until(
                "nobody receives " + channel,
                Tool.TIMEOUT,
                () -> client.publish(channel, "late").join() == 0);
    }

    @Test
    void kv_waits_as_long_as_the_command_says() throws Exception {
        assertThat(kv("", "BLPOP", "kv:jobs", "0.05")).isEqualTo(new Tool.Result(1, "(nil)\n", ""));
        FutureTask<Tool.Result> lines = startKv("BRPOP kv:jobs 0\nLLEN kv:jobs\n", "--database=3");
        awaitWaiters(1);
        kv("", "--database=3", "RPUSH", "kv:jobs", "a", "b");
        assertThat(lines.get().out()).isEqualTo("1) \"kv:jobs\"\n2) \"b\"\n(integer) 1\n");
    }

    @Test
    void a_transaction_publishes_and_never_waits() {
        assertThat(kv("MULTI\nBLPOP kv:none 0\npublish kv:none two words\nEXEC\n")
                        .out())
                .isEqualTo("OK\nQUEUED\nQUEUED\n1) (nil)\n2) (integer) 0\n");
    }

    @Test
    void kv_prints_messages_in_each_format() throws Exception {
        List<FutureTask<Tool.Result>> subscribers = List.of(
                startKv("", "subscribe", "other", "kv:news", "--count=1"),
                startKv("subscribe --pattern kv:* --count=1\n", "--output=json"),
                startKv("", "subscribe", "kv:news", "--count=1", "--output=csv"),
                startKv("", "subscribe", "kv:news", "--count=1", "--output=raw"));
        Await.until("each has got a message", Tool.TIMEOUT, () -> {
            Tool.Result published = kv("a,\nb", "publish", "kv:news", "-");
            return published.out().startsWith("(integer) ")
                    && subscribers.stream().allMatch(FutureTask::isDone);
        });
        assertThat(subscribers)
                .map(subscriber -> subscriber.get().out())
                .containsExactly(
                        "kv:news a,\\nb\n",
                        "{\"channel\":\"kv:news\",\"pattern\":\"kv:*\",\"message\":\"a,\\nb\"}\n",
                        "channel,message\nkv:news,\"a,\nb\"\n",
                        "a,\nb\n");
    }
}
