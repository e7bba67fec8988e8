package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Three nodes whose store limit is smaller than the data that clients write. */
@Tag("slow")
class EvictionScenarioTest {
    private static final int LIMIT = 20_000;
    /** With its key and its version, each value takes about 140 bytes, so a third of them fit. */
    private static final int KEYS = 450;

    private static final String PADDING = "x".repeat(100);

    private Script script = script(Eviction.ALLKEYS_LRU);

    private static Script script(Eviction eviction) {
        return script(eviction, LIMIT, Slots.COUNT);
    }

    private static Script script(Eviction eviction, int limit, int slots) {
        SimSettings quiet = SimSettings.quiet(7, Rules.ALL);
        return new Script(quiet.cluster(
                quiet.cluster().withSlots(slots).withStoreLimit(new StoreLimit(limit, eviction))));
    }

    @AfterEach
    void noInvariantIsBroken() {
        assertThat(script.broken()).isEmpty();
    }

    private List<SimHost> nodes() {
        return script.cluster().nodes();
    }

    private Reply put(String key, String value, String ttl) {
        Request.Builder put = Request.builder(Verb.PUT)
                .argument(key)
                .value(value.getBytes(StandardCharsets.UTF_8));
        return script.call(
                nodes().get(0), (ttl.isEmpty() ? put : put.option(Option.TTL, ttl)).build());
    }

    private void fill(String round) {
        for (int i = 0; i < KEYS; i++) {
            assertThat(put("key" + i, round + PADDING, "").isOk()).isTrue();
        }
    }

    private @Nullable String value(String key) {
        Reply reply = script.call(
                nodes().get(0), Request.builder(Verb.GET).argument(key).build());
        assertThat(reply.isError()).isFalse();
        byte[] block = reply.block();
        return block == null ? null : new String(block, StandardCharsets.UTF_8);
    }

    /** Returns the bytes of the node's rows, which the disk reports as two hex digits per byte. */
    private long bytes(SimHost node) {
        return script.cluster().disks().rows(node, RowSpace.DATA).values().stream()
                        .mapToLong(String::length)
                        .sum()
                / 2;
    }

    private long remaining(String round) {
        long remaining = 0;
        for (int i = 0; i < KEYS; i++) {
            String value = value("key" + i);
            assertThat(value).isIn(null, round + PADDING);
            remaining += value == null ? 0 : 1;
        }
        return remaining;
    }

    @Test
    void the_limit_holds_while_a_node_is_down_and_no_old_value_reappears() {
        fill("first");
        assertThat(nodes()).allMatch(node -> bytes(node) < LIMIT);
        assertThat(remaining("first")).isBetween(KEYS / 5L, KEYS / 2L);
        SimHost downNode = nodes().get(2);
        script.cluster().kill(downNode);
        fill("second");
        assertThat(nodes().subList(0, 2)).allMatch(node -> bytes(node) < LIMIT);
        script.cluster().startNode(downNode, StoreHealth.INTACT);
        script.waitFor("the restarted node to serve", () -> script.serves(downNode));
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        assertThat(remaining("second")).isBetween(KEYS / 5L, KEYS / 2L);
        assertThat(nodes()).allMatch(node -> bytes(node) < LIMIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"allkeys-lfu", "allkeys-random"})
    void a_limit_and_a_policy_that_are_set_at_run_time_apply_to_every_node(String policy) {
        script = script(Eviction.NOEVICTION, 100 * LIMIT, Slots.COUNT);
        fill("first");
        assertThat(script.redis(
                        nodes().get(1),
                        "CONFIG SET maxmemory " + LIMIT + " maxmemory-policy " + policy))
                .isEqualTo("OK");
        script.waitFor(
                "the stores to shrink",
                () -> nodes().stream().allMatch(node -> bytes(node) < LIMIT));
        fill("second");
        assertThat(remaining("second")).isBetween(KEYS / 5L, KEYS / 2L);
    }

    @Test
    void lfu_keeps_a_key_that_was_read_often_long_ago() {
        script = script(Eviction.ALLKEYS_LFU);
        put("often", PADDING, "");
        IntStream.range(0, 100).forEach(i -> value("often"));
        fill("first");
        assertThat(value("often")).isEqualTo(PADDING);
    }

    @Test
    void a_large_value_triggers_eviction_at_once() {
        fill("first");
        assertThat(put("large", "x".repeat(LIMIT / 4), "").isOk()).isTrue();
        script.seconds(0.003);
        assertThat(nodes()).allMatch(node -> bytes(node) < LIMIT * 1.05);
    }

    @Test
    void a_key_that_is_read_often_stays() {
        put("often", PADDING, "");
        for (int i = 0; i < KEYS; i++) {
            put("key" + i, PADDING, "");
            assertThat(value("often")).as("after " + i).isEqualTo(PADDING);
        }
    }

    @Test
    void a_hot_key_that_is_most_of_its_primarys_data_outlives_the_cold_keys_of_the_others() {
        String hot = "x".repeat(LIMIT * 3 / 5);
        put("hot", hot, "");
        for (int i = 0; i < KEYS; i++) {
            assertThat(put("key" + i, PADDING.repeat(i % 10 == 0 ? 10 : 1), "").isOk())
                    .isTrue();
            assertThat(value("hot")).as("after " + i).isEqualTo(hot);
            script.seconds(0.01);
        }
        assertThat(nodes()).allMatch(node -> bytes(node) < LIMIT);
    }

    /** Each primary evicts only from its own slots, so only keys of one primary can be compared. */
    @Test
    void database_1_and_database_0_lose_a_similar_share_of_keys() {
        int database = 1;
        script = script(Eviction.ALLKEYS_LRU, 15 * LIMIT, ClusterSettings.SLOTS_MIN);
        String primary = Objects.requireNonNull(
                        script.cluster().view().assignment(Slots.ofDatabase(database)))
                .primary();
        SlotSet slots = script.cluster().coordinators().slots();
        List<String> tags = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "{" + i + "}")
                .filter(tag -> slots.contains(Slots.of(tag.getBytes(StandardCharsets.UTF_8))))
                .filter(tag -> script.primaryOf(tag).name().equals(primary))
                .limit(30)
                .toList();
        for (String tag : tags) {
            Request puts = ofHundredKeys(tag, Verb.PUT);
            assertThat(script.call(nodes().get(0), puts).isOk()).isTrue();
            assertThat(script.call(nodes().get(0), puts.in(database)).isOk()).isTrue();
        }
        long remaining = remaining(tags, 0);
        assertThat(remaining).isGreaterThan(500);
        assertThat(remaining(tags, database)).isBetween(remaining * 3 / 4, remaining * 4 / 3);
    }

    private static Request ofHundredKeys(String tag, Verb verb) {
        List<Request> parts = IntStream.range(0, 100)
                .mapToObj(i -> Request.builder(verb).argument(tag + i))
                .map(part -> verb == Verb.PUT
                        ? part.value(PADDING.getBytes(StandardCharsets.UTF_8)).build()
                        : part.build())
                .toList();
        return Request.builder(Verb.BATCH).parts(parts).build();
    }

    private long remaining(List<String> tags, int database) {
        return tags.stream()
                .map(tag -> ofHundredKeys(tag, Verb.EXISTS).in(database))
                .flatMap(exists -> script.call(nodes().get(0), exists).items().stream())
                .filter(item -> item.word(0).equals("OK"))
                .count();
    }

    @Test
    void without_eviction_puts_are_refused_until_something_is_deleted() {
        script = script(Eviction.NOEVICTION);
        int stored = 0;
        Reply last = put("key0", PADDING, "");
        while (last.isOk() && stored < KEYS) {
            stored++;
            last = put("key" + stored, PADDING, "");
        }
        assertThat(last.isError(ErrorCode.DISK_FULL)).isTrue();
        assertThat(stored).isBetween(KEYS / 5, KEYS / 2);
        for (int i = 0; i < stored; i++) {
            Request delete = Request.builder(Verb.DELETE).argument("key" + i).build();
            assertThat(script.call(nodes().get(0), delete).isOk()).isTrue();
        }
        script.waitFor("a put to succeed again", () -> put("again", PADDING, "").isOk());
    }

    @Test
    void volatile_ttl_evicts_only_expiring_keys_and_the_soonest_first() {
        script = script(Eviction.VOLATILE_TTL);
        put("later", PADDING, "2h");
        put("lasting", PADDING, "");
        for (int i = 0; i < KEYS; i++) {
            assertThat(put("key" + i, PADDING, "1h").isOk()).isTrue();
        }
        assertThat(value("later")).isEqualTo(PADDING);
        assertThat(value("lasting")).isEqualTo(PADDING);
    }

    @Test
    void volatile_lru_without_expiring_keys_rejects_puts_near_the_limit() {
        script = script(Eviction.VOLATILE_LRU);
        int stored = 0;
        while (stored < KEYS && put("key" + stored, PADDING, "").isOk()) {
            stored++;
        }
        assertThat(stored).isBetween(KEYS / 5, KEYS / 2);
        assertThat(nodes()).allMatch(node -> bytes(node) < LIMIT);
    }
}
