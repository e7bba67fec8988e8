package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class DeleteAllScenarioTest {
    private final Script script = new Script(Rules.ALL);
    private final List<SimHost> nodes = script.cluster().nodes();
    private final SimHost node = nodes.get(0);

    private static Request.Builder deleteAll(String prefix) {
        return Request.builder(Verb.DELETE_ALL).option(Option.TIMEOUT, "1s").argument(prefix);
    }

    @ParameterizedTest
    @CsvSource({"key, UNKNOWN", "'', RETRY"})
    void without_a_majority_only_a_flush_knows_that_nothing_was_deleted(
            String prefix, ErrorClass expected) {
        assertThat(script.put(node, script.keyOf(node), "v").isOk()).isTrue();
        nodes.subList(1, nodes.size()).forEach(script.cluster()::pause);

        Reply reply = script.call(node, deleteAll(prefix).build());

        assertThat(reply.errorClass()).as("%s", reply).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"key, 4", "'', 5"})
    void it_counts_the_keys_of_all_databases(String prefix, int deleted) {
        nodes.forEach(each -> script.put(node, script.keyOf(each), "v"));
        script.redis(node).send("SELECT 3").send("MSET key v other v");
        script.seconds(1);

        Reply reply =
                script.call(node, deleteAll(prefix).option(Option.ALL_DATABASES).build());

        assertThat(reply).hasToString("OK deleted=" + deleted);
    }
}
