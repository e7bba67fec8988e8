package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;

class FullReplicaScenarioTest {
    private final Script script = new Script(Script.fewSlots(Rules.ALL));
    private final SimCluster cluster = script.cluster();
    private final String key = script.keys("k", 1).get(0);

    private boolean isSafeToStop(SimHost node) {
        Request question =
                Request.builder(Verb.SAFE_TO_STOP).argument(node.name()).build();
        return "yes"
                .equals(script.call(cluster.coordinators().first(), question).field("safe"));
    }

    private Reply explain(SimHost node) {
        return script.call(node, Request.builder(Verb.EXPLAIN).argument(key).build());
    }

    @Test
    void a_full_replica_takes_deletes_that_store_and_drop_request_ids() {
        SimHost primary = script.primaryOf(key);
        String session = script.session() + "-a-";
        for (int i = 2; i < 5; i++) {
            script.put(primary, "{" + key + "}" + i, "v");
        }
        script.seconds(1);
        cluster.diskExhausted(script.replicasOf(key).get(1), true);

        for (int i = 2; i < 5; i++) {
            Request.Builder delete = Request.builder(Verb.DELETE)
                    .argument("{" + key + "}" + i)
                    .option(Option.LEVEL, "all")
                    .option(Option.REQUEST_ID, session + i)
                    .option(Option.SETTLED, i - 1);
            assertThat(script.call(primary, delete.build()).field("acks")).isEqualTo("3/3");
        }
    }

    @Test
    void no_node_is_safe_to_stop_while_another_one_lacks_writes_that_it_had_no_space_for() {
        SimHost primary = script.primaryOf(key);
        SimHost full = script.replicasOf(key).get(1);
        cluster.diskExhausted(full, true);
        String version = script.put(primary, key, "v").field("v");
        script.seconds(8);

        assertThat(isSafeToStop(primary)).isFalse();
        assertThat(script.call(full, Request.of(Verb.STATS)).field("phase")).isEqualTo("SERVING");

        cluster.diskExhausted(full, false);
        script.waitFor("the replica to catch up", () -> isSafeToStop(primary));
        assertThat(explain(full).field("v")).isEqualTo(version);
    }
}
