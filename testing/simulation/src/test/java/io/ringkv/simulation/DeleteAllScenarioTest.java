package io.ringkv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;

import java.util.List;

class DeleteAllScenarioTest {
    @Test
    void without_a_majority_it_does_not_claim_that_nothing_was_deleted() {
        Script script = new Script(SimSettings.quiet(7, Rules.ALL));
        List<SimHost> nodes = script.cluster().nodes();
        SimHost node = nodes.get(0);
        assertThat(script.put(node, script.keyOf(node), "v").isOk()).isTrue();
        nodes.subList(1, nodes.size()).forEach(script.cluster()::pause);
        Reply reply = script.call(
                node,
                Request.builder(Verb.DELETE_ALL).option(Option.TIMEOUT, "1s").build());
        assertThat(reply.errorClass()).as("%s", reply).isEqualTo(ErrorClass.UNKNOWN);
    }
}
