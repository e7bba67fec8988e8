package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Constant data takes constant space while the load goes on. The periodic passes never come in these runs, so the load itself
 * must cause its maintenance.
 */
@Tag("thorough")
class MaintenanceScenarioTest {
    private static final String TAG = "{" + Scenario.KEY + "}";
    private static final String LONG_LOOP = "for i = 1, 20000 do end ";
    private static final int BATCH = 40;

    /** What keeps the slot locked at the end of every turn. */
    enum Lock {
        NONE,
        LONG_READS,
        TRANSACTIONS
    }

    private final List<Loop> loops = new ArrayList<>();
    private Script script = start(StoreLimit.NONE);

    private static Script start(StoreLimit limit) {
        SimSettings settings = Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN);
        return new Script(settings.cluster(
                settings.cluster().withStoreLimit(limit).withSessionLifetime(86_400_000_000_000L)));
    }

    /** A client that always has the same number of commands in flight. */
    private final class Loop {
        private final RedisClient client;
        private final IntFunction<List<String>> commands;
        private final int depth;
        private int sent;

        Loop(SimHost node, int depth, IntFunction<List<String>> commands) {
            this.client = script.redis(node);
            this.depth = depth;
            this.commands = commands;
            loops.add(this);
        }

        void refill() {
            while (sent - replies() < depth) {
                List<String> words = commands.apply(sent++);
                client.send(words.get(0), words.stream().skip(1).toArray(String[]::new));
            }
        }

        int replies() {
            return client.received().size();
        }
    }

    @AfterEach
    void noClientGotAnError() {
        assertThat(script.broken()).isEmpty();
        for (Loop loop : loops) {
            assertThat(loop.client.received()).isNotEmpty().allMatch(r -> r.matches("OK|[0-9]+"));
        }
    }

    private SimHost primary() {
        return script.primaryOf(Scenario.KEY);
    }

    private void keepLocked(Lock lock) {
        String elsewhere = script.keyOf(script.replicasOf(Scenario.KEY).get(1));
        for (int i = 0; lock != Lock.NONE && i < 3; i++) {
            String read = LONG_LOOP + "return redis.call('EXISTS', KEYS[1])";
            String write = "redis.call('INCR', KEYS[2]) return redis.call('INCR', KEYS[1])";
            new Loop(
                    primary(),
                    4,
                    n -> lock == Lock.LONG_READS
                            ? List.of("EVAL_RO", read, "1", TAG)
                            : List.of("EVAL", write, "2", TAG, elsewhere));
        }
    }

    private static String keys(int batch, String suffix) {
        return IntStream.range(0, BATCH)
                .mapToObj(i -> " " + TAG + batch + ":" + i + suffix)
                .collect(Collectors.joining());
    }

    /** Creates keys, and deletes them again. */
    private Loop queue(SimHost node) {
        return new Loop(
                node,
                2,
                n -> List.of(n % 2 == 0 ? "MSET" + keys(n, " job") : "DEL" + keys(n - 1, "")));
    }

    /** Runs all clients until this one has so many more replies. Returns the primary's highest sum of the counters meanwhile. */
    private long peak(Loop loop, int replies, String... counters) {
        long peak = 0;
        double end = script.now() + 600;
        for (int wanted = loop.replies() + replies, step = 0; loop.replies() < wanted; step++) {
            assertThat(script.now()).as("the client is served").isLessThan(end);
            loops.forEach(Loop::refill);
            script.seconds(0.004);
            if (step % 10 == 0) {
                peak = Math.max(peak, sum(counters));
            }
        }
        return Math.max(peak, sum(counters));
    }

    private long sum(String... counters) {
        long sum = 0;
        for (String counter : counters) {
            sum += script.stat(primary(), counter);
        }
        return sum;
    }

    @ParameterizedTest
    @EnumSource
    void tombstones_stay_bounded_while_keys_are_created_and_deleted(Lock lock) {
        keepLocked(lock);

        assertThat(peak(queue(primary()), 200, "tombstones")).isLessThan(20 * BATCH);
    }

    @ParameterizedTest
    @EnumSource
    void expired_keys_are_freed(Lock lock) {
        keepLocked(lock);
        Loop sessions =
                new Loop(primary(), 1, n -> List.of("MSETEX " + BATCH + keys(n, " x") + " PX 1"));

        // Each slot is checked for expired keys every few seconds.
        while (script.now() < 15) {
            peak(sessions, 1);
            script.seconds(0.1);
        }

        assertThat(sum("keys", "tombstones")).isLessThan(sessions.replies() * BATCH / 3);
    }

    @Test
    void keys_with_a_short_ttl_do_not_fill_a_store() {
        script = start(new StoreLimit(200_000, Eviction.NOEVICTION));
        String value = "x".repeat(1_000);
        Loop sessions = new Loop(primary(), 2, n -> List.of("PSETEX " + TAG + n + " 10", value));

        assertThat(peak(sessions, 600, "store-bytes")).isLessThan(200_000);
    }

    @Test
    void large_values_are_freed_when_they_expire() {
        String value = "x".repeat(5_000);
        Loop pages = new Loop(primary(), 1, n -> List.of("PSETEX " + TAG + n + " 10", value));

        assertThat(peak(pages, 200, "keys")).isLessThan(BATCH);
    }

    @ParameterizedTest
    @EnumSource
    void flushed_keys_are_freed(Lock lock) {
        for (int batch = 0; batch < 10; batch++) {
            script.redis(primary(), "MSET" + keys(batch, " x"));
        }
        script.redis(primary()).send("FLUSHDB");
        script.waitFor("the flush", () -> sum("flushed-keys") > 0);
        keepLocked(lock);
        Loop counter = new Loop(primary(), 1, n -> List.of("INCR " + TAG + "count"));

        for (double end = script.now() + 15; script.now() < end && sum("flushed-keys") > 0; ) {
            peak(counter, 1);
        }

        assertThat(sum("flushed-keys")).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void a_cache_evicts(Lock lock) {
        script = start(new StoreLimit(60_000, Eviction.ALLKEYS_LRU));
        keepLocked(lock);
        Loop cache = new Loop(primary(), 1, n -> List.of("MSET" + keys(n, " x")));

        assertThat(peak(cache, 120, "store-bytes")).isLessThan(70_000);
        assertThat(sum("evicted")).isGreaterThan(40 * BATCH);
    }

    @Test
    void writes_to_an_unlocked_slot_do_not_make_a_later_long_read_hold_it() {
        for (int batch = 0; batch < 200; batch++) {
            script.redis(primary(), "MSET" + keys(batch, " x"));
        }
        script.redis(primary(), "FLUSHDB");
        script.redis(primary(), "EVAL_RO", LONG_LOOP, "1", TAG);
        script.seconds(0.2);
        peak(new Loop(primary(), 1, n -> List.of("MSET" + keys(-1, " x"))), 20);

        script.redis(primary(), "EVAL_RO", LONG_LOOP, "1", TAG);

        assertThat(sum("flushed-keys")).isPositive();
        assertThat(sum("maintenance-delays")).isZero();
    }

    @Test
    void pages_and_their_tombstones_stay_bounded_while_long_scripts_rewrite_a_hash() {
        String rewrite =
                "for i = 1, 150 do redis.call('HSET', KEYS[1], i, ARGV[1]:rep(8)) end return 1";
        Loop scripts =
                new Loop(primary(), 4, n -> List.of("EVAL", rewrite, "1", TAG, "" + (1000 + n)));
        long early = peak(scripts, 5, "pages", "tombstones");

        assertThat(peak(scripts, 15, "pages", "tombstones")).isLessThan(2 * early);
    }

    /** A client with several threads acknowledges its requests some numbers late. */
    @ParameterizedTest
    @CsvSource({"PUT, DELETE, 1", "PUT, DELETE, 8", "DELETE, DELETE, 8", "PUT, PUT, 8"})
    void acknowledged_request_ids_take_no_space(Verb first, Verb second, int lag) {
        String session = script.session() + "-a-";
        for (int number = lag + 2; number < 30 * BATCH; number++) {
            Verb verb = number % 2 == 0 ? first : second;
            Request.Builder request = Request.builder(verb)
                    .argument(TAG + number / 2)
                    .option(Option.REQUEST_ID, session + number)
                    .option(Option.SETTLED, number - lag);
            Request write = (verb == Verb.PUT ? request.value(new byte[1]) : request).build();
            Reply reply = script.call(primary(), write);
            assertThat(reply.isOk()).isTrue();
            Reply retried = script.call(primary(), write);
            assertThat(retried.field("v")).isEqualTo(reply.field("v"));
            assertThat(retried.field("existed")).isEqualTo(reply.field("existed"));
        }

        int slot = Slots.of(TAG.getBytes(StandardCharsets.UTF_8));
        for (SimHost replica : script.replicasOf(Scenario.KEY)) {
            assertThat(script.cluster().core(replica).requestIds(slot)).isLessThan(BATCH);
            assertThat(script.stat(replica, "tombstones")).isLessThan(5 * BATCH);
        }
    }

    @Test
    void a_replica_that_is_down_does_not_fill_the_others_and_resurrects_nothing() {
        script = start(new StoreLimit(60_000, Eviction.NOEVICTION));
        script.redis(primary(), "MSET" + keys(-1, " old"));
        SimHost down = script.replicasOf(Scenario.KEY).get(2);
        script.cluster().kill(down);
        assertThat(script.redis(primary(), "DEL" + keys(-1, ""))).isEqualTo("" + BATCH);
        Loop queue = queue(primary());

        assertThat(peak(queue, 200, "tombstones")).isLessThan(20 * BATCH);

        script.cluster().startNode(down, StoreHealth.INTACT);
        assertThat(peak(queue, 200, "tombstones")).isLessThan(20 * BATCH);
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        assertThat(script.cluster().replicas().differingSlot()).isNegative();
        assertThat(script.stat(down, "keys")).isEqualTo(sum("keys"));
        assertThat(script.redis(down, "EXISTS" + keys(-1, ""))).isEqualTo("0");
    }
}
