package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** With {@code cross-slot relaxed}, a script that has so far stayed in its slot suddenly uses a key of another. */
class UndeclaredKeyScenarioTest {
    private static final String SWAP = "return redis.call('getset', ARGV[1], 'script')";

    private final Script script = new Script(Rules.ALL);

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void the_script_keeps_its_place_in_the_pipeline(boolean isColocated, boolean isInMulti) {
        List<SimHost> nodes = script.cluster().nodes();
        String declared = script.keyOf(nodes.get(0));
        String undeclared = script.keyOf(nodes.get(1));
        if (isColocated) {
            script.colocate();
        }
        RedisClient client = script.redis(nodes.get(1))
                .send("EVAL", SWAP, "1", declared, declared)
                .send("SET " + undeclared + " before");
        script.waitFor("the first run", () -> client.received().size() == 2);

        if (isInMulti) {
            client.send("MULTI").send("EVAL", SWAP, "1", declared, undeclared).send("EXEC");
        } else {
            client.send("EVAL", SWAP, "1", declared, undeclared);
        }
        client.send("GETSET " + undeclared + " after");
        script.seconds(1);

        assertThat(client.received()).endsWith(isInMulti ? "[before]" : "before", "script");
    }
}
