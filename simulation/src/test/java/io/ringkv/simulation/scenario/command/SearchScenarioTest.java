package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.index.IndexChange;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

@Tag("thorough")
class SearchScenarioTest extends Scenario {
    private static final String COUNT = "FT.SEARCH docs @color:{red} LIMIT 0 0";

    private final SimHost first = replicas.get(0);
    private final SimHost second = replicas.get(1);
    private final List<String> keys = script.keys("doc:", 12).stream().sorted().toList();

    @BeforeEach
    void createIndex() {
        for (int i = 0; i < keys.size(); i++) {
            redis("HSET " + keys.get(i) + " color red rank " + i + " body words");
        }
        assertThat(redis("FT.CREATE docs PREFIX 1 doc: SCHEMA color TAG rank NUMERIC body TEXT"))
                .isEqualTo("OK");
    }

    private String redis(String command, String... more) {
        return script.redis(second, command, more);
    }

    private long sum(String stat) {
        return replicas.stream().mapToLong(node -> script.stat(node, stat)).sum();
    }

    private void restart(SimHost node) {
        script.cluster().kill(node);
        script.cluster().startNode(node, StoreHealth.INTACT);
        script.waitFor(
                "the node to take its slots back",
                () -> script.serves(node) && script.isPrimaryOfAllPreferredSlots(node));
    }

    @Test
    void a_search_finds_each_key_once_through_any_node_and_after_a_failover() {
        replicas.forEach(node -> assertThat(script.redis(node, COUNT)).isEqualTo("[12]"));
        redis("HSET " + keys.get(0) + " color blue");

        script.cluster().kill(first);

        assertThat(redis(COUNT)).isEqualTo("[11]");
        assertThat(redis("FT.TAGVALS docs color")).isEqualTo("[blue, red]");
    }

    @Test
    void a_search_fails_while_some_slots_have_no_majority() {
        script.cluster().kill(first);
        script.cluster().kill(replicas.get(2));

        assertThat(redis(COUNT)).startsWith("CLUSTERDOWN ");
    }

    @Test
    void a_restart_indexes_only_what_has_changed() {
        script.seconds(12);
        script.cluster().kill(first);
        script.waitFor(
                "the failover",
                () -> redis("HSET " + keys.get(1) + " color blue").equals("0"));

        script.cluster().startNode(first, StoreHealth.INTACT);
        script.waitFor(
                "the node to take its slots back",
                () -> script.serves(first) && script.isPrimaryOfAllPreferredSlots(first));

        assertThat(redis(COUNT)).isEqualTo("[11]");
        assertThat(script.stat(first, "search-indexed")).isEqualTo(1);
    }

    @Test
    void changes_after_the_last_commit_are_found_after_a_crash() {
        script.seconds(12);
        keys.subList(0, 4).forEach(key -> redis("DEL " + key));
        keys.subList(4, 8).forEach(key -> redis("HSET " + key + " color blue"));

        restart(first);

        assertThat(redis(COUNT)).isEqualTo("[4]");
    }

    @Test
    void a_damaged_index_is_rebuilt() {
        script.seconds(12);
        script.cluster().disks().of(first).indexes().damage();

        restart(first);

        assertThat(redis(COUNT)).isEqualTo("[12]");
        assertThat(script.stat(first, "search-rebuilds")).isEqualTo(1);
    }

    @Test
    void a_search_waits_for_a_backfill_whose_progress_is_shown_meanwhile() {
        assertThat(redis(COUNT)).isEqualTo("[12]");
        script.cluster().disks().of(first).indexes().slowDown(2_000_000_000L);
        redis("FT.ALTER docs SCHEMA ADD size NUMERIC");

        assertThat(redis("FT.INFO docs")).contains("indexing, 1, percent_indexed, 0,");
        assertThat(redis(COUNT + " TIMEOUT 500"))
                .startsWith("Timeout limit was reached")
                .contains("building");
        assertThat(redis(COUNT)).isEqualTo("[12]");
        assertThat(redis("FT.INFO docs"))
                .contains("num_docs, 12,", "indexing, 0, percent_indexed, 1,");
    }

    @Test
    void expired_keys_and_fields_leave_the_results_at_once() {
        redis("PEXPIRE " + keys.get(0) + " 1000");
        redis("HPEXPIRE " + keys.get(1) + " 1000 FIELDS 1 color");
        assertThat(redis(COUNT)).isEqualTo("[12]");

        script.seconds(1);

        assertThat(redis(COUNT)).isEqualTo("[10]");
        assertThat(redis("FT.SEARCH docs -@color:{red} NOCONTENT"))
                .isEqualTo("[1, " + keys.get(1) + "]");
    }

    @Test
    void a_page_is_filled_although_its_hits_change_during_the_search() {
        List<String> ofOneSlot =
                IntStream.range(0, 30).mapToObj(i -> "doc:{" + KEY + "}" + i).toList();
        for (int i = 0; i < ofOneSlot.size(); i++) {
            redis("HSET " + ofOneSlot.get(i) + " color green rank " + i);
        }
        script.seconds(1);
        script.cluster().disks().of(first).indexes().slowDown(1_000_000_000L);
        RedisClient searcher = script.redis(second)
                .send("FT.SEARCH docs @color:{green} SORTBY rank LIMIT 0 2 RETURN 1 rank");
        script.seconds(0.1);

        redis("DEL " + String.join(" ", ofOneSlot.subList(0, 20)));
        redis("EXPIRE " + ofOneSlot.get(20) + " 100");
        script.waitFor("the reply", () -> !searcher.received().isEmpty());

        assertThat(searcher.received())
                .containsExactly("[10, " + ofOneSlot.get(20) + ", [rank, 20], " + ofOneSlot.get(21)
                        + ", [rank, 21]]");
    }

    @Test
    void a_far_page_follows_the_earlier_ones() {
        List<String> many = script.keys("doc:many", 120);
        for (int i = 0; i < many.size(); i++) {
            redis("HSET " + many.get(i) + " color green rank " + i);
        }

        assertThat(redis("FT.SEARCH docs @color:{green} SORTBY rank LIMIT 118 5 RETURN 1 rank"))
                .isEqualTo("[120, " + many.get(118) + ", [rank, 118], " + many.get(119)
                        + ", [rank, 119]]");
        assertThat(redis("FT.SEARCH docs @color:{green} LIMIT 130 5")).isEqualTo("[120]");
    }

    @Test
    void equal_documents_have_equal_scores_on_all_primaries() {
        List<String> reply = List.of(redis("FT.SEARCH docs word WITHSCORES NOCONTENT LIMIT 0 12")
                .replace("]", "")
                .split(", "));

        assertThat(IntStream.rangeClosed(1, 12).mapToObj(i -> reply.get(2 * i)).distinct())
                .hasSize(1)
                .doesNotContain("0");
    }

    @Test
    void a_cursor_is_read_through_any_node_until_it_is_idle_for_too_long() {
        String firstRows = redis(
                "FT.AGGREGATE docs * SORTBY 1 @rank LIMIT 0 5 WITHCURSOR COUNT 2 MAXIDLE 2000");
        String cursor = firstRows.substring(firstRows.lastIndexOf(' ') + 1, firstRows.length() - 1);

        assertThat(firstRows).contains("[rank, 0], [rank, 1]]");
        assertThat(script.redis(first, "FT.CURSOR READ docs " + cursor))
                .contains("[rank, 2], [rank, 3]]");
        script.seconds(3);
        assertThat(redis("FT.CURSOR READ docs " + cursor)).startsWith("Cursor not found");
        assertThat(sum("search-cursors") + sum("memory-searches")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FT.CURSOR DEL docs ID", "FT.DROPINDEX docs"})
    void a_cursor_can_be_deleted(String command) {
        String firstRows = redis("FT.AGGREGATE docs * LOAD 1 @rank WITHCURSOR COUNT 2");
        String cursor = firstRows.substring(firstRows.lastIndexOf(' ') + 1, firstRows.length() - 1);

        assertThat(script.redis(first, command.replace("ID", cursor))).isEqualTo("OK");

        script.seconds(1);
        assertThat(sum("search-cursors") + sum("memory-searches")).isZero();
    }

    @Test
    void the_primaries_stop_a_search_whose_client_has_left() {
        assertThat(redis(COUNT)).isEqualTo("[12]");
        script.cluster().disks().of(first).indexes().slowDown(1_000_000_000L);
        RedisClient searcher = script.redis(second).send("FT.SEARCH docs *");
        script.seconds(0.5);
        assertThat(sum("search-parts")).isEqualTo(1);

        searcher.close();

        script.seconds(0.1);
        assertThat(sum("search-parts")).isZero();
    }

    @Test
    void dropping_an_index_can_delete_its_keys_and_leaves_no_files_or_memory() {
        String other = script.keys("other", 1).get(0);
        redis("HSET " + other + " color red");
        script.seconds(6);

        assertThat(redis("FT.DROPINDEX docs DD")).isEqualTo("OK");
        script.seconds(1);

        assertThat(redis("KEYS *")).isEqualTo("[" + other + "]");
        assertThat(redis(COUNT)).isEqualTo("docs: no such index");
        assertThat(replicas)
                .allMatch(node -> script.cluster().disks().of(node).indexes().count() == 0);
        assertThat(sum("memory-indexes") + sum("memory-searches")).isZero();
    }

    @Test
    void deleting_all_keys_empties_an_index() {
        assertThat(redis(COUNT)).isEqualTo("[12]");
        assertThat(script.call(first, Request.of(Verb.DELETE_ALL)).isOk()).isTrue();
        redis("HSET " + keys.get(0) + " color red");
        assertThat(redis(COUNT)).isEqualTo("[1]");
    }

    @Test
    void a_pipeline_and_a_transaction_keep_their_order() {
        RedisClient client = script.redis(first)
                .send("FT.ALIASADD alias docs")
                .send("DEL " + keys.get(0))
                .send("FT.SEARCH alias * LIMIT 0 0")
                .send("MULTI")
                .send(COUNT)
                .send("DEL " + keys.get(1))
                .send(COUNT)
                .send("EXEC")
                .send(COUNT)
                .send("FT.DROPINDEX alias")
                .send("FT.INFO docs");
        script.waitFor("all replies", () -> client.received().size() == 11);

        assertThat(client.received())
                .containsExactly(
                        "OK",
                        "1",
                        "[11]",
                        "OK",
                        "QUEUED",
                        "QUEUED",
                        "QUEUED",
                        "[ERR in a transaction, FT.SEARCH must follow all writes, 1, [10]]",
                        "[10]",
                        "OK",
                        "Unknown index name");
    }

    @Test
    void only_nodes_may_send_the_verbs_of_search() {
        Request drop = IndexChange.dropAll().toRequest();
        Request part =
                Request.builder(Verb.SEARCH).argument("PART").value(new byte[0]).build();

        assertThat(script.call(first, drop).isError()).isTrue();
        assertThat(script.call(script.cluster().coordinators().first(), drop)
                        .isError(ErrorCode.NOT_AUTHORIZED))
                .isTrue();
        assertThat(script.call(first, part).isError(ErrorCode.NOT_AUTHORIZED)).isTrue();
        assertThat(redis("FT._LIST")).isEqualTo("[docs]");
    }
}
