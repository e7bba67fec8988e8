package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class KeyNamesScenarioTest {
    private final Script script = new Script(Rules.ALL);
    private final List<SimHost> nodes = script.cluster().nodes();
    private final String tag = "{" + script.keyOf(nodes.get(1)) + "}";
    private final String longest = tag + "\0".repeat(Limits.DEFAULT.keyBytesMax() - tag.length());

    @Test
    void the_empty_and_the_longest_key_are_served_by_every_node() {
        assertThat(script.redis(nodes.get(0), "MSET", "", "1", longest, "2")).isEqualTo("OK");
        for (SimHost node : nodes) {
            assertThat(script.redis(node, "GET", "")).isEqualTo("1");
            assertThat(script.redis(node, "GET", longest)).isEqualTo("2");
            assertThat(script.redis(
                            node,
                            "EVAL",
                            "return redis.call('get', KEYS[1]) + redis.call('get', KEYS[2])",
                            "2",
                            "",
                            longest))
                    .isEqualTo("3");
        }
        assertThat(script.redis(nodes.get(0), "GET", longest + "k")).contains("at most 8192");
    }

    @Test
    void a_scan_resumes_after_them() {
        script.redis(nodes.get(0), "MSET", "", "1", longest, "2", tag + "z", "3");
        List<String> found = new ArrayList<>();
        for (String cursor = ""; cursor != null && found.size() < 4; ) {
            Reply page = script.call(
                    nodes.get(2),
                    Request.builder(Verb.SCAN)
                            .option(Option.LIMIT, 1)
                            .option(Option.CURSOR, cursor)
                            .build());
            page.items().forEach(item -> found.add(item.word(1)));
            cursor = page.field("cursor");
        }
        assertThat(found).containsExactly("", longest, tag + "z");
    }

    @Test
    void the_notifications_of_the_longest_key_can_be_subscribed_to() {
        script.redis(nodes.get(0), "CONFIG SET notify-keyspace-events KA");
        RedisClient subscriber =
                script.redis(nodes.get(0)).send("SUBSCRIBE", "__keyspace@0__:" + longest);
        script.seconds(1);
        script.redis(nodes.get(2), "SET", longest, "1");
        script.waitFor("the notification", () -> subscriber.received().size() == 2);
        assertThat(subscriber.received().get(1)).contains("message", longest, "set");
    }
}
