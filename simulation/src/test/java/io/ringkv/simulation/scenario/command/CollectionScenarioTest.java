package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.CollectionSchedules;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** Collections meet the features that existed for strings. After each scenario, no page is lost or leaked. */
@Tag("thorough")
class CollectionScenarioTest {
    private static final String KEY = Scenario.KEY;

    private Script script;
    private SimHost node;

    private void start(StoreLimit limit) {
        SimSettings settings = Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN);
        script = new Script(settings.cluster(settings.cluster().withStoreLimit(limit)));
        node = script.replicasOf(KEY).get(1);
    }

    @AfterEach
    void noPageIsLostOrLeaked() {
        script.seconds(1);
        assertThat(PageAudit.problems(script.cluster())).isEmpty();
        assertThat(script.broken()).isEmpty();
    }

    private String run(Request request) {
        Reply reply = script.call(node, request);
        return reply.isError()
                ? reply.errorCode()
                : new String(reply.block(), StandardCharsets.UTF_8).strip();
    }

    private String run(String command, int numbers) {
        return run(CollectionSchedules.call(command, numbers));
    }

    private static Request.Builder verb(Verb verb) {
        return Request.builder(verb).argument(KEY);
    }

    @Test
    void verbs_keep_the_type_or_refuse_it_and_expiry_frees_the_pages() {
        start(StoreLimit.NONE);
        run("SADD " + KEY, 300);
        assertThat(run(verb(Verb.GET).build())).isEqualTo("WRONG_TYPE");
        assertThat(run(verb(Verb.INCR).build())).isEqualTo("WRONG_TYPE");
        assertThat(script.call(node, verb(Verb.EXPIRE).option(Option.TTL, "2s").build())
                        .isOk())
                .isTrue();
        assertThat(script.call(node, verb(Verb.EXISTS).build()).field("type")).isEqualTo("set");
        assertThat(run("SCARD " + KEY, 0)).isEqualTo(":300");
        script.waitFor(
                "active expiry",
                () -> script.call(node, Request.of(Verb.STATS)).items().stream()
                        .anyMatch(item ->
                                item.word(0).equals("pages") && item.word(1).equals("0")));
        assertThat(run("SCARD " + KEY, 0)).isEqualTo(":0");
    }

    @Test
    void a_retry_is_applied_once_and_a_watcher_sees_a_change_within_a_page() {
        start(StoreLimit.NONE);
        Request push = CollectionSchedules.call("RPUSH " + KEY, 2_000).toBuilder()
                .option(Option.REQUEST_ID, script.session() + "-a-1")
                .build();
        assertThat(run(push) + run(push)).isEqualTo(":2000:2000");
        String position = script.call(node, verb(Verb.WATCH).build()).field("place");
        run("LSET " + KEY + " 5 6", 0);
        assertThat(script.call(
                                node,
                                verb(Verb.WATCH).option(Option.SINCE, position).build())
                        .status())
                .isEqualTo(Status.CONFLICT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void garbage_does_not_pile_up_while_long_scripts_keep_the_slot_locked(boolean isCrossSlot) {
        start(StoreLimit.NONE);
        String otherKey = isCrossSlot ? script.keyOf(node) : KEY;
        String rewrite = "for i = 1, 300 do redis.call('HSET', KEYS[1], i, ARGV[1]:rep(8)) end"
                + " return redis.call('INCR', KEYS[2])";
        String counter = "{" + otherKey + "}count";
        assertThat(script.redis(node, "EVAL", rewrite, "2", KEY, counter, "first"))
                .isEqualTo("1");
        script.seconds(1);
        SimHost primary = script.primaryOf(KEY);
        long livePages = script.stat(primary, "pages");

        RedisClient client = script.redis(primary);
        for (int i = 10; i < 22; i++) {
            client.send("EVAL", rewrite, "2", KEY, counter, "val" + i);
        }
        while (client.received().size() < 12) {
            assertThat(script.stat(primary, "pages")).isLessThan(5 * livePages);
        }

        assertThat(client.received()).last().isEqualTo("13");
    }

    @Test
    void a_long_command_changes_existing_pages_in_place() {
        start(StoreLimit.NONE);
        assertThat(run("SADD " + KEY, 70)).isEqualTo(":70");
        assertThat(script.stat(script.primaryOf(KEY), "pages")).isPositive();

        assertThat(run("SADD " + KEY, 5_000)).isEqualTo(":4930");
        script.seconds(1);

        assertThat(script.stat(script.primaryOf(KEY), "pages-freed")).isZero();
        assertThat(run("SCARD " + KEY, 0)).isEqualTo(":5000");
    }

    @Test
    void it_copies_them_if_they_grow_too_large_for_one_entry() {
        start(StoreLimit.NONE);
        for (int field = 0; field < 1_000; field++) {
            script.redis(node, "HSET " + KEY + " " + field + " small");
        }
        long pages = script.stat(node, "pages");
        long freed = script.stat(script.primaryOf(KEY), "pages-freed");
        String large = "x".repeat(6_000);
        String[] fields = IntStream.range(0, 1_000)
                .mapToObj(field -> List.of(String.valueOf(field), large))
                .flatMap(List::stream)
                .toArray(String[]::new);

        assertThat(script.redis(node, "HSET " + KEY, fields)).isEqualTo("0");
        script.seconds(1);

        assertThat(script.stat(script.primaryOf(KEY), "pages-freed")).isEqualTo(freed + pages);
        assertThat(script.redis(node, "HGET " + KEY + " 7")).isEqualTo(large);
    }

    @Test
    void a_long_read_at_level_one_is_answered_by_the_primary() {
        start(StoreLimit.NONE);
        run("RPUSH " + KEY, 3_000);
        Request read =
                CollectionSchedules.call("SORT_RO " + KEY + " BY {" + KEY + "}* DESC LIMIT 0 1", 0);
        assertThat(run(read.toBuilder().option(Option.LEVEL, "one").build())).endsWith("\r\n999");
    }

    @Test
    void a_full_node_refuses_to_grow_a_list_but_lets_it_shrink() {
        start(new StoreLimit(10_000, Eviction.NOEVICTION));
        assertThat(run("RPUSH " + KEY, 700)).isEqualTo(":700");
        script.waitFor("the store to fill", () -> run("RPUSH " + KEY, 100).equals("DISK_FULL"));
        assertThat(run("LPOP " + KEY, 0)).endsWith("\r\n0");
        assertThat(run("LTRIM " + KEY + " 0 9", 0)).isEqualTo("+OK");
        script.waitFor("space", () -> run("RPUSH " + KEY, 1).equals(":11"));
    }

    @Test
    void evicting_a_large_collection_spares_the_other_keys() {
        start(new StoreLimit(30_000, Eviction.ALLKEYS_LRU));
        run("SADD " + KEY, 1_000);
        script.seconds(10);
        List<String> keys = script.keys("small", 40);
        keys.forEach(key ->
                assertThat(script.put(node, key, "x".repeat(300)).isOk()).isTrue());
        script.seconds(1);
        assertThat(run("EXISTS " + KEY, 0)).isEqualTo(":0");
        assertThat(keys.stream().filter(key -> script.get(node, key).block() != null))
                .hasSizeGreaterThan(30);
    }

    @Test
    void eviction_keeps_up_with_a_pipeline_of_collections() {
        start(new StoreLimit(100_000, Eviction.ALLKEYS_LRU));
        Script.Connection connection = script.connect(script.primaryOf(KEY));
        for (int round = 0; round < 10; round++) {
            for (int i = 0; i < 20; i++) {
                connection.send(
                        CollectionSchedules.call("RPUSH {" + KEY + "}" + round + "-" + i, 100));
            }
            script.seconds(0.1);
        }
        assertThat(connection.replies).hasSize(200).allMatch(Reply::isOk);
    }

    /** Returns the pages that a long script leaves as garbage, if it changes one field, and sets this many keys beside the hash. */
    private long garbageOfLongScript(boolean isCrossSlot, int moreKeys) {
        start(StoreLimit.NONE);
        run("HSET " + KEY, 400);
        String increment = "for i = 1, 200 do redis.call('HINCRBY', KEYS[1], 6, 1) end"
                + " for i = 1, ARGV[1] do redis.call('SET', '{' .. KEYS[1] .. '}' .. i, i) end"
                + " for i = 1, 300000 do end return redis.call('EXISTS', KEYS[2])";
        String other = isCrossSlot ? script.keyOf(node) : "{" + KEY + "}other";

        assertThat(script.redis(node, "EVAL", increment, "2", KEY, other, "" + moreKeys))
                .isEqualTo("0");

        assertThat(script.redis(node, "HGET " + KEY + " 6")).isEqualTo("207");
        script.seconds(1);
        return script.stat(script.primaryOf(KEY), "pages-freed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_long_script_changes_pages_in_place(boolean isCrossSlot) {
        assertThat(garbageOfLongScript(isCrossSlot, 0)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_long_script_starts_again_and_copies_its_pages_if_its_rows_are_deferred(
            boolean isCrossSlot) {
        assertThat(garbageOfLongScript(isCrossSlot, 5)).isPositive();
    }

    @Test
    void a_command_sees_what_earlier_ones_of_its_script_have_changed_in_cached_pages() {
        start(StoreLimit.NONE);
        run("HSET " + KEY, 60);
        String incrementTwice =
                "redis.call('HINCRBY', KEYS[1], 6, 1) return redis.call('HINCRBY', KEYS[1], 6, 1)";

        for (int i = 1; i <= 5; i++) {
            assertThat(script.redis(node, "EVAL", incrementTwice, "1", KEY))
                    .isEqualTo("" + (7 + 2 * i));
        }
    }
}
