package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.Purpose;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.MessagingSchedules;
import io.ringkv.simulation.scenario.rules.RuleFixture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** What the clients of a surviving node see of a failover, and the order of jobs and their data. */
class RetryScenarioTest {

    private static final String KEY = RuleFixture.KEY;

    private final RuleFixture fixture = new RuleFixture(Script.fewSlots(Rules.ALL));
    private final Script script = fixture.script;

    private void awaitReplies(RedisClient client, int count) {
        script.waitFor("the replies", () -> client.received().size() >= count);
    }

    @Test
    void a_large_reply_survives_its_primary() {
        String job = "j".repeat(200_000);
        script.redis(fixture.primary, "RPUSH " + KEY, job, "next");
        script.seconds(0.1);
        script.cutOneWay(fixture.primary, fixture.third);
        RedisClient client = script.redis(fixture.third).send("LPOP " + KEY).send("LLEN " + KEY);
        script.seconds(0.3);
        MessagingSchedules.failOver(fixture);
        awaitReplies(client, 2);
        assertThat(client.received()).containsExactly(job, "1");
    }

    @Test
    void a_new_primary_that_missed_a_write_fetches_its_reply_too() {
        script.cutOneWay(fixture.primary, fixture.successor);
        RedisClient client =
                script.redis(fixture.successor).send("INCR " + KEY).send("INCR " + KEY);
        script.seconds(0.3);
        MessagingSchedules.failOver(fixture);
        awaitReplies(client, 2);
        assertThat(client.received()).containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_reply_survives_a_new_primary_that_fails_after_syncing_a_replica(boolean byTransfer) {
        script.cut(fixture.primary, fixture.cluster().coordinators().first());
        script.seconds(1);
        script.cutOneWay(fixture.successor, fixture.primary);
        script.cutOneWay(fixture.third, fixture.primary);
        if (byTransfer) {
            script.cutOneWay(fixture.primary, fixture.third);
        }
        RedisClient client = script.redis(fixture.primary).send("INCR " + KEY);
        script.seconds(0.05);
        fixture.cutOff(fixture.primary);

        script.killAfter(
                fixture.successor,
                sent -> sent.verb() == Verb.SYNC_SLOT && sent.has(Option.SLOT) == byTransfer);
        script.heal();

        awaitReplies(client, 1);
        assertThat(client.received()).containsExactly("1");
    }

    @Test
    void the_refusal_of_a_full_store_is_replicated_with_the_delete_behind_it() {
        script.redis(fixture.primary, "SET " + KEY + " 1");
        script.seconds(0.1);
        script.cutOneWay(fixture.primary, fixture.third);
        fixture.cluster().diskFull(fixture.primary, true);
        RedisClient client = script.redis(fixture.third).send("INCR " + KEY).send("DEL " + KEY);
        script.seconds(0.05);

        MessagingSchedules.failOver(fixture);
        awaitReplies(client, 2);

        assertThat(client.received().get(0)).startsWith("OOM");
        assertThat(client.received().get(1)).isEqualTo("1");
    }

    @Test
    void a_deposed_primary_retries_the_writes_of_its_own_clients() {
        script.cut(fixture.primary, fixture.cluster().coordinators().first());
        script.seconds(1);
        fixture.cutOffFromNodes(fixture.primary);
        RedisClient client = script.redis(fixture.primary).send("GET " + KEY).send("INCR " + KEY);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        script.heal();
        awaitReplies(client, 2);
        assertThat(client.received()).containsExactly("nil", "1");
    }

    @Test
    void a_replica_that_has_returned_within_the_term_knows_the_outcome() {
        fixture.cluster().kill(fixture.successor);
        fixture.cluster().startNode(fixture.successor, StoreHealth.INTACT);
        script.seconds(5);
        script.cutOneWay(fixture.third, fixture.primary);
        script.cutOneWay(fixture.primary, fixture.third);
        script.redis(fixture.primary, "INCR " + KEY);
        RedisClient client = script.redis(fixture.third).send("INCR " + KEY);
        script.seconds(0.3);
        MessagingSchedules.failOver(fixture);
        awaitReplies(client, 1);
        assertThat(client.received()).containsExactly("2");
    }

    @Test
    void a_write_is_not_sent_to_a_primary_that_has_restarted_since_its_term_began() {
        SimCluster cluster = fixture.cluster();
        cluster.nodes().forEach(node -> script.cut(node, cluster.coordinators().first()));
        cluster.nodes().forEach(cluster::kill);
        cluster.nodes().forEach(node -> cluster.startNode(node, StoreHealth.INTACT));
        script.heal(fixture.third, cluster.coordinators().first());
        script.seconds(1);
        RedisClient client = script.redis(fixture.third).send("INCR " + KEY);
        script.seconds(0.1);
        cluster.kill(fixture.primary);
        script.heal();

        awaitReplies(client, 1);
        assertThat(client.received()).containsExactly("1");
    }

    @Test
    void the_write_of_a_client_that_has_given_up_is_not_retried() {
        script.cutOneWay(fixture.third, fixture.primary);
        RedisClient client = script.redis(fixture.third).send("SET " + KEY + " old");
        script.seconds(0.3);
        client.close();
        script.redis(fixture.successor, "SET " + KEY + " new");
        MessagingSchedules.failOver(fixture);
        script.seconds(3);
        assertThat(script.redis(fixture.third, "GET " + KEY)).isEqualTo("new");
    }

    @Test
    void a_scan_waits_for_the_successor_of_a_silent_primary() {
        script.redis(fixture.third, "SET " + KEY + " v");
        fixture.cutOff(fixture.primary);
        assertThat(script.redis(fixture.third, "SCAN 0")).isEqualTo("[0, [" + KEY + "]]");
    }

    @Test
    void every_node_releases_the_replies_that_have_arrived() {
        script.redis(fixture.third, "INCR " + KEY);
        script.redis(fixture.third, "GET " + KEY);
        script.seconds(1);
        assertThat(fixture.cluster().nodes())
                .allMatch(node -> fixture.cluster().memory(node).used(Purpose.REPLY_CACHE) == 0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"RPUSH # job", "XADD # 1-1 job 1", "EVAL redis.call('rpush',KEYS[1],1) 1 #"})
    void with_relaxed_a_job_waits_for_its_data_while_later_writes_go_ahead(String push) {
        script.set(CrossSlot.RELAXED);
        List<String> local = script.keys("local")
                .filter(key -> script.primaryOf(key).equals(fixture.third))
                .limit(2)
                .toList();
        String queue = local.get(0);
        // The first run of a script pauses its pipeline.
        RedisClient producer =
                script.redis(fixture.third).send(push.replace("#", queue)).send("DEL " + queue);
        awaitReplies(producer, 2);
        script.cutOneWay(fixture.third, fixture.primary);

        producer.send("SET " + KEY + " data")
                .send(push.replace("#", queue))
                .send("EXISTS " + queue)
                .send("SET " + local.get(1) + " later");
        script.seconds(0.3);
        assertThat(script.redis(fixture.third, "EXISTS " + queue)).isEqualTo("0");
        assertThat(script.redis(fixture.third, "GET " + local.get(1))).isEqualTo("later");

        script.heal();
        awaitReplies(producer, 6);
        assertThat(producer.received()).endsWith("1", "OK");
    }

    @Test
    void a_script_that_has_left_its_slot_runs_although_the_write_behind_it_is_lost() {
        String touch = "redis.call('INCR', ARGV[1]) return redis.call('INCR', KEYS[1])";
        RedisClient client =
                script.redis(fixture.third).send("EVAL", touch, "1", KEY, "{" + KEY + "}twin");
        awaitReplies(client, 1);
        script.cutOneWay(fixture.primary, fixture.third);
        client.send("EVAL", touch, "1", KEY, script.keyOf(fixture.third));
        script.seconds(0.05);
        fixture.cluster().pause(fixture.primary);
        client.send("INCR " + KEY);
        script.seconds(0.05);
        script.heal();
        script.seconds(0.5);
        fixture.cluster().kill(fixture.primary);
        awaitReplies(client, 3);

        assertThat(client.received()).containsExactly("1", "2", "3");
    }
}
