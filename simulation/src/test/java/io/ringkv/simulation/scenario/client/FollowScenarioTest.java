package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;

import org.junit.jupiter.api.Test;

class FollowScenarioTest extends Scenario {
    @Test
    void a_collection_is_reported_as_deleted_only_when_it_is_gone() {
        Script.Connection subscriber = script.connect(replicas.get(1));
        subscriber.send(Request.builder(Verb.FOLLOW).build());
        script.seconds(1);
        script.redis(replicas.get(0), "HSET " + KEY + " a 1");
        script.seconds(1);
        script.redis(replicas.get(0), "HDEL " + KEY + " a");
        script.seconds(1);

        assertThat(subscriber.pushes)
                .filteredOn(push -> !push.event().equals("CURSOR"))
                .extracting(push -> push.event() + " " + push.field("type"))
                .containsExactly("CHANGED hash", "DELETED null");
    }
}
