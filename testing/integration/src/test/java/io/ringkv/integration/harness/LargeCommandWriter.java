package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespValue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Replaces the scores of all members of one sorted set again and again, each time with one command that is too large for
 * one entry of the slot's log. Whatever fails, all members must have the same score.
 */
public final class LargeCommandWriter implements AutoCloseable {
    public static final String KEY = "large";

    private static final int MEMBERS = 3_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final List<RealServer> nodes;
    private final Thread thread = new Thread(this::run, "large-commands");
    private volatile boolean stopped;
    private volatile int acknowledged;
    private volatile int sent;

    public LargeCommandWriter(List<RealServer> nodes) {
        this.nodes = nodes;
        thread.start();
    }

    private void run() {
        while (!stopped) {
            int round = sent + 1;
            sent = round;
            List<String> zadd = new ArrayList<>(List.of("ZADD", KEY));
            for (int i = 0; i < MEMBERS; i++) {
                zadd.addAll(List.of(Integer.toString(round), i + "-".repeat(40)));
            }
            long sentAt = System.nanoTime();
            String reply;
            try {
                reply = call(round, zadd);
            } catch (IOException e) {
                reply = e.toString();
            }
            if (reply.startsWith(":")) {
                acknowledged = round;
            } else {
                nodes.get(0).faults().clientError(sentAt, "a large ZADD: " + reply);
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }

    private String call(int node, List<String> command) throws IOException {
        try (RespWire wire = new RespWire(nodes.get(node % nodes.size()).port())) {
            return wire.call(command);
        }
    }

    public void awaitMore() {
        int before = acknowledged;
        Await.until("a large command is acknowledged", TIMEOUT, () -> acknowledged > before);
    }

    /** Checks that one command has been applied as a whole, and that deleting the key frees every page. */
    public void check(RealServer node) throws IOException {
        String scores = "local first = redis.call('ZRANGE', KEYS[1], 0, 0, 'WITHSCORES')[2]"
                + " return {tonumber(first), redis.call('ZCOUNT', KEYS[1], first, first), redis.call('ZCARD', KEYS[1]),"
                + " redis.call('ZINTERCARD', 2, KEYS[1], KEYS[1])}";
        String reply = call(nodes.indexOf(node), List.of("EVAL", scores, "1", KEY));
        assertThat(reply).startsWith("*4");
        List<RespValue> found =
                RespValue.parse(reply.getBytes(StandardCharsets.ISO_8859_1)).elements();
        assertThat(Integer.parseInt(found.get(0).text())).isBetween(acknowledged, sent);
        assertThat(found.subList(1, 4))
                .extracting(RespValue::text)
                .containsOnly(Integer.toString(MEMBERS));
        assertThat(call(nodes.indexOf(node), List.of("DEL", KEY))).isEqualTo(":1\r\n");
        for (RealServer each : nodes) {
            Await.until(each.name() + " has no pages", TIMEOUT, () -> each.counter("pages") == 0);
        }
    }

    @Override
    public void close() {
        stopped = true;
        Await.until("the writer stops", TIMEOUT, () -> !thread.isAlive());
    }
}
