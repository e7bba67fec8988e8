package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

@Tag("thorough")
class PubSubScenarioTest extends Scenario {
    private RedisClient client(int replica, String... commands) {
        RedisClient client = script.redis(replicas.get(replica));
        Stream.of(commands).forEach(client::send);
        script.seconds(0.2);
        client.received().clear();
        return client;
    }

    @Test
    void receivers_are_counted_on_all_nodes_and_the_death_of_a_node_disconnects_nobody_else() {
        RedisClient byName = client(1, "SUBSCRIBE news");
        RedisClient byPattern = client(2, "PSUBSCRIBE n*");
        client(0, "SUBSCRIBE news");
        assertThat(script.redis(replicas.get(2), "PUBLISH news one")).isEqualTo("3");
        script.cluster().kill(replicas.get(0));
        script.seconds(20);
        assertThat(script.redis(replicas.get(2), "PUBLISH news two")).isEqualTo("2");
        script.seconds(0.1);
        assertThat(byName.received())
                .containsExactly("[message, news, one]", "[message, news, two]");
        assertThat(byPattern.received())
                .containsExactly("[pmessage, n*, news, one]", "[pmessage, n*, news, two]");
    }

    @Test
    void
            a_node_that_is_cut_off_invalidates_its_caches_within_three_seconds_and_then_closes_its_subscribers() {
        RedisClient subscriber = client(0, "SUBSCRIBE news");
        RedisClient cache = client(0, "HELLO 3", "CLIENT TRACKING ON", "GET " + KEY);
        script.cut(replicas.get(0), replicas.get(1));
        script.cut(replicas.get(0), replicas.get(2));
        script.seconds(3);
        assertThat(cache.received()).containsExactly("[invalidate, [" + KEY + "]]");
        script.seconds(3);
        assertThat(subscriber.received()).containsExactly("closed");
        assertThat(script.redis(replicas.get(0), "PUBLISH news one")).startsWith("CLUSTERDOWN");
    }

    @Test
    void a_node_that_was_taken_for_dead_exchanges_messages_again_when_it_returns() {
        RedisClient subscriber = client(1, "SUBSCRIBE news");
        script.cluster().pause(replicas.get(0));
        script.seconds(8);
        script.cluster().resume(replicas.get(0));
        script.seconds(2);
        assertThat(script.redis(replicas.get(1), "PUBLISH news one")).isEqualTo("1");
        assertThat(script.redis(replicas.get(0), "PUBLISH news two")).isEqualTo("1");
        script.seconds(0.1);
        assertThat(subscriber.received())
                .containsExactly("[message, news, one]", "[message, news, two]");
    }

    @Test
    void expired_is_published_within_a_second_also_by_the_next_primary() {
        script.redis(replicas.get(1), "SET " + KEY + " v EX 30");
        assertThat(script.redis(replicas.get(1), "CONFIG SET notify-keyspace-events Ex"))
                .isEqualTo("OK");
        double expiry = script.now() + 30;
        script.redis(replicas.get(1), "SET {" + KEY + "}2 v EX 30");
        RedisClient subscriber = client(2, "SUBSCRIBE __keyevent@0__:expired");
        script.cluster().kill(replicas.get(0));
        script.seconds(expiry + 1 - script.now());
        assertThat(subscriber.received())
                .containsExactly(
                        "[message, __keyevent@0__:expired, " + KEY + "]",
                        "[message, __keyevent@0__:expired, {" + KEY + "}2]");
    }

    @Test
    void the_messages_of_a_transaction_and_of_a_long_script_are_sent_once() {
        RedisClient subscriber = client(2, "SUBSCRIBE news");
        RedisClient publisher = script.redis(replicas.get(1))
                .send("MULTI")
                .send("SET " + KEY + " v")
                .send("PUBLISH news one")
                .send("EXEC")
                .send(
                        "EVAL",
                        "local n = redis.call('PUBLISH', 'news', 'two') for i = 1, 300000 do end return n",
                        "1",
                        KEY);
        script.waitFor("the replies", () -> publisher.received().size() == 5);
        script.seconds(0.1);
        assertThat(publisher.received()).endsWith("[OK, 1]", "1");
        assertThat(subscriber.received())
                .containsExactly("[message, news, one]", "[message, news, two]");
    }

    @Test
    void patterns_that_are_slow_to_match_are_limited_and_their_messages_are_spread_over_turns() {
        String slow = "*" + "a".repeat(1_000);
        String patterns =
                IntStream.range(0, 16).mapToObj(i -> slow + i).collect(Collectors.joining(" "));
        RedisClient subscriber = client(0, "PSUBSCRIBE * " + patterns);
        assertThat(script.redis(replicas.get(1), "PSUBSCRIBE " + slow + "more")).startsWith("OOM");
        String source = "for i = 1, 3 do redis.call('PUBLISH', ARGV[1], i) end";
        script.redis(replicas.get(0)).send("EVAL", source, "1", KEY, "b".repeat(1_000));
        script.waitFor("the messages", () -> subscriber.received().size() == 3);
    }

    @Test
    void a_subscriber_is_disconnected_if_a_node_that_was_taken_for_dead_has_published() {
        script.cut(replicas.get(0), replicas.get(1));
        script.cut(replicas.get(0), replicas.get(2));
        script.seconds(2);
        RedisClient subscriber = script.redis(replicas.get(1)).send("SUBSCRIBE news");
        script.waitFor("the subscription", () -> !subscriber.received().isEmpty());

        assertThat(script.redis(replicas.get(0), "PUBLISH news one")).isEqualTo("0");
        script.heal();
        script.seconds(3);

        assertThat(subscriber.received()).containsExactly("[subscribe, news, 1]", "closed");
    }

    @Test
    void a_frame_that_the_partition_has_delayed_does_not_hide_that_gap() {
        script.cut(replicas.get(0), replicas.get(1));
        script.cut(replicas.get(0), replicas.get(2));
        RedisClient subscriber = script.redis(replicas.get(1)).send("SUBSCRIBE news");
        script.waitFor("the subscription", () -> !subscriber.received().isEmpty());

        assertThat(script.redis(replicas.get(0), "PUBLISH news one")).isEqualTo("0");
        script.heal();
        script.seconds(3);

        assertThat(subscriber.received()).containsExactly("[subscribe, news, 1]", "closed");
    }

    @Test
    void a_restart_of_the_subscribers_node_does_not_hide_that_gap() {
        script.cut(replicas.get(0), replicas.get(1));
        script.cut(replicas.get(0), replicas.get(2));
        script.cluster().powerCut(replicas.get(1));
        script.cluster().coordinators().all().forEach(each -> script.cut(replicas.get(0), each));
        script.cluster().startNode(replicas.get(1), StoreHealth.INTACT);
        script.seconds(2);
        RedisClient subscriber = script.redis(replicas.get(1)).send("SUBSCRIBE news");
        script.waitFor("the subscription", () -> !subscriber.received().isEmpty());

        assertThat(script.redis(replicas.get(0), "PUBLISH news one")).isEqualTo("0");
        script.heal();
        script.seconds(3);

        assertThat(subscriber.received()).containsExactly("[subscribe, news, 1]", "closed");
    }
}
