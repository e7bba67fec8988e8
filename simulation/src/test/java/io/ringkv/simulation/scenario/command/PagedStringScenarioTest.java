package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The verbs see a paged string as a string. After each scenario, no page is lost or leaked. */
@Tag("thorough")
class PagedStringScenarioTest {
    private static final String KEY = Scenario.KEY;

    /** Long enough to be written in the background, over several turns. */
    private static final String LARGE = "0123456789".repeat(100_000);

    private final Script script =
            new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
    private final SimHost node = script.replicasOf(KEY).get(1);

    @AfterEach
    void noPageIsLostOrLeaked() {
        script.waitFor(
                "the page collector", () -> PageAudit.problems(script.cluster()).isEmpty());
        assertThat(script.broken()).isEmpty();
    }

    private static Request.Builder verb(Verb verb) {
        return Request.builder(verb).argument(KEY);
    }

    private static Request.Builder verb(Verb verb, String value) {
        return verb(verb).value(value.getBytes(UTF_8));
    }

    private Reply call(Request.Builder request) {
        return script.call(node, request.build());
    }

    private Request.Builder withId(Request.Builder request, int number) {
        return request.option(Option.REQUEST_ID, script.session() + "-a-" + number);
    }

    private static void assertValue(byte @Nullable [] block, String expected) {
        assertThat(Arrays.equals(block, expected.getBytes(UTF_8))).isTrue();
    }

    @Test
    void reads_and_conditions_get_the_value_and_its_version() {
        String version = Objects.requireNonNull(call(verb(Verb.PUT, LARGE)).field("v"));

        assertThat(call(verb(Verb.GET)).field("v")).isEqualTo(version);
        assertThat(call(verb(Verb.EXISTS)).field("bytes")).isEqualTo("1000000");
        assertThat(call(verb(Verb.INCR)).errorCode()).isEqualTo("NOT_A_NUMBER");
        assertValue(call(verb(Verb.GET).option(Option.LEVEL, "one")).block(), LARGE);
        assertValue(
                call(Request.builder(Verb.SCAN).option(Option.VALUES))
                        .items()
                        .get(0)
                        .block(),
                LARGE);
        Reply conflict = call(verb(Verb.PUT, "x").option(Option.IF, "absent").option(Option.GET));
        assertThat(conflict.status()).isEqualTo(Status.CONFLICT);
        assertValue(conflict.block(), LARGE);

        assertThat(call(verb(Verb.APPEND, "!").option(Option.IF, version)).isOk())
                .isTrue();
        assertThat(call(verb(Verb.EXPIRE).option(Option.TTL, "1h")).isOk()).isTrue();
        assertValue(call(withId(verb(Verb.DELETE).option(Option.GET), 1)).block(), LARGE + "!");
    }

    @Test
    void the_change_feed_has_the_whole_value() {
        Script.Connection feed = script.connect(node);
        feed.send(Request.of(Verb.FOLLOW));
        script.seconds(1);
        call(verb(Verb.APPEND, "!").option(Option.AT, 5_000));
        script.seconds(1);

        assertThat(feed.pushes)
                .filteredOn(push -> push.event().equals("CHANGED"))
                .singleElement()
                .satisfies(push -> assertValue(push.block(), "\0".repeat(5_000) + "!"));
    }

    @Test
    void a_retry_is_recognized_whatever_the_key_holds_by_then() {
        Request.Builder put = withId(verb(Verb.PUT, LARGE), 1);
        Request.Builder append = withId(verb(Verb.APPEND, "!"), 2);
        String putVersion = call(put).field("v");
        String appendVersion = call(append).field("v");
        assertThat(call(append).field("bytes")).isEqualTo("1000001");

        call(verb(Verb.PUT, "flat"));
        assertThat(call(put).field("v")).isNotNull().isEqualTo(putVersion);
        assertThat(call(append).field("v")).isNotNull().isEqualTo(appendVersion);
        assertValue(call(verb(Verb.GET)).block(), "flat");
    }

    @Test
    void refreshing_an_expiry_pages_a_long_string_once() {
        String value = LARGE.substring(0, 40_000);
        call(verb(Verb.PUT, value).option(Option.TTL, "1h"));
        assertThat(script.stat(node, "pages")).isZero();

        Request.Builder refresh = withId(verb(Verb.EXPIRE).option(Option.TTL, "2h"), 1);
        Reply first = call(refresh);
        Reply second = call(verb(Verb.EXPIRE).option(Option.TTL, "3h"));
        Reply retry = call(refresh);

        assertThat(retry.field("v")).isNotNull().isEqualTo(first.field("v"));
        Reply read = call(verb(Verb.GET));
        assertThat(read.field("v")).isEqualTo(second.field("v"));
        assertValue(read.block(), value);
        assertThat(script.stat(script.primaryOf(KEY), "pages")).isPositive();
    }

    @Test
    void a_string_above_the_value_limit_is_reported_without_its_value() {
        call(verb(Verb.APPEND, "!").option(Option.AT, 500_000_000));

        assertThat(call(verb(Verb.GET)).text()).contains("--max-value-bytes");
        Request.Builder scan = Request.builder(Verb.SCAN).option(Option.VALUES);
        assertThat(call(scan).text()).contains("--max-value-bytes");
        assertThat(call(scan.option(Option.TYPE, "any")).items().get(0).field("type"))
                .isEqualTo("string");
    }

    @Test
    void a_huge_bitmap_is_no_number_and_no_hyperloglog_and_its_complement_does_not_fit() {
        script.redis(node, "SETBIT", KEY, "4294967295", "1");

        assertThat(script.redis(node, "INCR", KEY)).contains("not an integer");
        assertThat(script.redis(node, "INCRBYFLOAT", KEY, "1")).contains("not a valid float");
        assertThat(script.redis(node, "PFADD", KEY, "a")).contains("not a valid HyperLogLog");
        assertThat(script.redis(node, "BITOP NOT", KEY, KEY)).contains("-Xmx");
    }

    @Test
    void commands_across_slots_read_and_write_pages() {
        List<String> keys = script.replicasOf(KEY).stream().map(script::keyOf).toList();
        script.redis(node, "SETRANGE", keys.get(0), "1000", "x".repeat(10_000));
        script.redis(node, "SETBIT", keys.get(1), "4294967295", "1");
        script.redis(node, "BITOP OR", keys.get(2), keys.get(0), keys.get(1));
        script.redis(node, "RENAME", keys.get(2), keys.get(1));

        assertThat(script.redis(node, "BITCOUNT", keys.get(1))).contains("40001");
    }

    @Test
    void a_long_transaction_across_slots_writes_and_combines_large_strings() {
        List<String> keys = script.replicasOf(KEY).stream().map(script::keyOf).toList();
        String value = "x".repeat(450_000);

        assertThat(script.redis(node, "MSETNX", keys.get(0), value, keys.get(1), value))
                .isEqualTo("1");
        assertThat(script.redis(node, "BITOP AND", keys.get(2), keys.get(0), keys.get(1)))
                .isEqualTo("450000");
        assertValue(script.get(node, keys.get(2)).block(), value);
    }

    @Test
    void a_primary_that_dies_while_it_stages_pages_leaves_a_whole_value() {
        call(verb(Verb.PUT, "old"));
        SimHost primary = script.primaryOf(KEY);
        script.connect(primary).send(verb(Verb.PUT, LARGE).build());
        for (int i = 0; i < 100_000 && !hasPagesWithoutHead(); i++) {
            script.seconds(0.0001);
        }
        assertThat(hasPagesWithoutHead()).isTrue();
        script.cluster().kill(primary);

        script.waitFor("a failover", () -> !call(verb(Verb.GET)).isError());
        assertValue(call(verb(Verb.GET)).block(), "old");
    }

    private boolean hasPagesWithoutHead() {
        return PageAudit.problems(script.cluster()).stream()
                .anyMatch(problem -> problem.startsWith(node.name()));
    }
}
