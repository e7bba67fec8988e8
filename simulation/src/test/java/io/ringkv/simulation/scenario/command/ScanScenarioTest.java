package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** Scans by Redis clients, which send each page to another node. */
@Tag("thorough")
class ScanScenarioTest {
    private static final int PAGES_MAX = 20;

    private final Script script = new Script(Rules.ALL);
    private final List<String> keys = script.keys("k", 450).stream().sorted().toList();
    private final List<String> found = new ArrayList<>();

    private String call(int node, int database, List<String> commands) {
        RedisClient client =
                script.redis(script.cluster().nodes().get(node % 3)).send("SELECT " + database);
        commands.forEach(client::send);
        script.waitFor("the replies", () -> client.received().size() > commands.size());
        return client.received().get(commands.size());
    }

    /** Returns the last reply. */
    private String scan(int database, LongUnaryOperator betweenPages) {
        call(0, database, keys.stream().map(key -> "SET " + key + " v").toList());
        long cursor = 0;
        for (int page = 0; page < PAGES_MAX; page++) {
            String reply = call(page, database, List.of("SCAN " + cursor));
            List<String> words = List.of(reply.split("\\W+", -1));
            words.stream().filter(word -> word.startsWith("k")).forEach(found::add);
            if (reply.startsWith("ERR") || reply.startsWith("[0,")) {
                return reply;
            }
            cursor = betweenPages.applyAsLong(Long.parseLong(words.get(1)));
        }
        throw new AssertionError("the scan does not end");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 15})
    void a_cursor_survives_a_double(int database) {
        scan(database, cursor -> (long) (double) cursor);

        assertThat(found).isEqualTo(keys);
    }

    @Test
    void a_scan_continues_at_another_node_after_its_last_key_was_purged() {
        scan(0, cursor -> {
            String last = found.get(found.size() - 1);
            call(0, 0, List.of("DEL " + last));
            for (int i = 0; script.stat(script.primaryOf(last), "tombstones") > 0; i++) {
                assertThat(i).as("the waits for the purge").isLessThan(100);
                script.seconds(10);
            }
            return cursor;
        });

        assertThat(found).isEqualTo(keys);
    }

    @Test
    void a_client_that_damages_its_cursors_gets_an_error() {
        assertThat(scan(0, cursor -> cursor & 0xffff_ffffL)).startsWith("ERR invalid cursor");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "0, false", "1, false"})
    void a_damaged_cursor_ends_a_scan_in_scripts_and_transactions_too(
            int database, boolean inScript) {
        String key = keys.get(0);
        call(
                0,
                database,
                keys.stream().limit(3).map(each -> "SET " + each + " v").toList());
        List<String> page = inScript
                ? List.of("EVAL return(redis.call('SCAN',123456786)) 1 " + key)
                : List.of("MULTI", "SCAN 123456786", "GET " + key, "EXEC");

        assertThat(call(0, database, page)).contains(key);
        assertThat(Stream.generate(() -> call(0, database, page))
                        .limit(300)
                        .filter(reply -> reply.contains("ERR invalid cursor"))
                        .findFirst())
                .isPresent();
    }

    @Test
    void a_cursor_that_no_scan_can_return_is_refused() {
        assertThat(call(0, 0, List.of("SCAN " + (1L << 60)))).startsWith("ERR no SCAN");
    }

    @Test
    void a_page_of_long_keys_is_filled_in_several_rounds() {
        List<String> longKeys = keys.subList(0, 90).stream()
                .map(key -> "{" + key + "}" + "x".repeat(900))
                .sorted()
                .toList();
        call(0, 0, longKeys.stream().map(key -> "SET " + key + " v").toList());

        assertThat(call(0, 0, List.of("SCAN 0"))).isEqualTo("[0, " + longKeys + "]");
    }

    @Test
    void a_scan_does_not_need_the_primaries_of_other_databases() {
        script.colocate();
        String key = keys.get(0);
        SimHost primary = script.primaryOf(key);
        script.redis(primary, "SET " + key + " v");
        script.cluster().kill(script.replicasOf(key).get(1));
        script.cluster().coordinators().kill();

        assertThat(script.redis(primary, "SCAN 0")).isEqualTo("[0, [" + key + "]]");
    }
}
