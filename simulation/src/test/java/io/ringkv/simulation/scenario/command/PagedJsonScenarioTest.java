package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class PagedJsonScenarioTest {
    /** Long enough to be written in the background, over several turns. */
    private static final String ITEMS = "[" + "{\"name\":\"some item\"},".repeat(3_500) + "0]";

    private final Script script =
            new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
    private final SimHost node = script.cluster().nodes().get(0);
    private final String key = script.keyOf(script.cluster().nodes().get(1));
    private final String other = script.keyOf(node);

    @BeforeEach
    void write() {
        assertThat(script.redis(node, "JSON.SET", key, "$", "{\"n\":1,\"items\":" + ITEMS + "}"))
                .isEqualTo("OK");
    }

    @AfterEach
    void noPageIsLostOrLeaked() {
        script.waitFor(
                "the page collector", () -> PageAudit.problems(script.cluster()).isEmpty());
        assertThat(script.broken()).isEmpty();
    }

    @Test
    void a_change_survives_a_failover() {
        assertThat(script.redis(node, "JSON.ARRINSERT", key, ".items", "0", "7"))
                .isEqualTo("3502");
        script.cluster().kill(script.primaryOf(key));
        assertThat(script.redis(node, "JSON.GET", key, ".items"))
                .isEqualTo("[7," + ITEMS.substring(1));
    }

    @Test
    void documents_and_their_parts_are_copied_replaced_and_deleted_across_slots() {
        assertThat(script.redis(node, "COPY", key, other)).isEqualTo("1");
        assertThat(script.redis(
                        node,
                        "JSON.MSET",
                        key,
                        "$.items",
                        "[]",
                        other,
                        "$",
                        "[" + ITEMS + "]",
                        other,
                        "$.n",
                        "2",
                        key,
                        "$.n",
                        "3"))
                .isEqualTo("OK");
        assertThat(script.redis(node, "JSON.MGET", key, other, "."))
                .isEqualTo("[{\"n\":3,\"items\":[]}, [" + ITEMS + "]]");
        assertThat(script.redis(node, "JSON.DEL", other, "$[0]")).isEqualTo("1");
        assertThat(script.redis(node, "EXISTS", other)).isEqualTo("0");
    }
}
