package io.ringkv.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Base class for step-by-step tests of a guarantee on the real cores: three nodes, a key, and the nodes of its replica
 * set, the primary first.
 */
public abstract class Scenario {
    public static final String KEY = "user:alice";

    protected final Script script;
    protected final List<SimHost> replicas;

    protected Scenario() {
        this(Rules.ALL);
    }

    protected Scenario(Rules rules) {
        this(Script.fewSlots(rules));
    }

    protected Scenario(SimSettings settings) {
        script = new Script(settings);
        replicas = script.replicasOf(KEY);
    }

    @AfterEach
    void noInvariantIsBroken() {
        assertThat(script.broken()).isEmpty();
    }

    protected Request.Builder put(String value) {
        return Request.builder(Verb.PUT)
                .argument(KEY)
                .value(value.getBytes(StandardCharsets.UTF_8));
    }

    protected Reply ask(Request.Builder request) {
        return script.call(replicas.get(0), request.build());
    }

    protected String value() {
        Reply reply = script.get(replicas.get(1), KEY);
        byte[] block = reply.block();
        return block == null ? reply.status().name() : new String(block, StandardCharsets.UTF_8);
    }
}
