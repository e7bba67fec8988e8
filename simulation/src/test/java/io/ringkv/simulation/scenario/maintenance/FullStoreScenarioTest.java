package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A store at its size limit accepts the commands that Redis accepts at {@code maxmemory}. */
@Tag("thorough")
class FullStoreScenarioTest {
    private final SimSettings settings = Script.fewSlots(Rules.ALL);
    private final Script script = new Script(settings.cluster(
            settings.cluster().withStoreLimit(new StoreLimit(10_000, Eviction.NOEVICTION))));
    private final SimHost node = script.cluster().nodes().get(0);
    private final String key = "{" + script.keyOf(node) + "}";

    @BeforeEach
    void fill() {
        assertThat(script.redis(node, "SET " + key + " value")).isEqualTo("OK");
        String push = "RPUSH " + key + "list " + "x".repeat(500);
        script.waitFor("the store to fill", () -> script.redis(node, push).startsWith("OOM "));
    }

    @AfterEach
    void noInvariantIsBroken() {
        assertThat(script.broken()).isEmpty();
    }

    @Test
    void a_string_can_get_another_expiry_or_name() {
        assertThat(script.redis(node, "EXPIRE " + key + " 100")).isEqualTo("1");
        assertThat(script.redis(node, "GETEX " + key + " EX 200")).isEqualTo("value");
        assertThat(script.redis(node, "PERSIST " + key)).isEqualTo("1");
        assertThat(script.redis(node, "RENAME " + key + " " + key + "2")).isEqualTo("OK");

        assertThat(script.redis(node, "SET " + key + "2 other")).startsWith("OOM ");
        assertThat(script.redis(node, "EVAL", "return redis.call('SET', KEYS[1], 1)", "1", key))
                .contains("OOM ");
    }

    @Test
    void a_script_can_extend_a_lock() {
        String extend =
                "return redis.call('GET', KEYS[1]) == 'value' and redis.call('PEXPIRE', KEYS[1], 30000)";

        assertThat(script.redis(node, "EVAL", extend, "1", key)).isEqualTo("1");
        String otherSlot = script.keyOf(script.cluster().nodes().get(1));
        assertThat(script.redis(node, "EVAL", extend, "2", key, otherSlot)).isEqualTo("1");
    }

    @Test
    void a_full_disk_has_no_space_for_that() {
        script.cluster().diskFull(node, true);

        assertThat(script.redis(node, "EXPIRE " + key + " 100")).startsWith("OOM ");
        assertThat(script.redis(node, "RENAME " + key + " " + key + "2")).startsWith("OOM ");
        assertThat(script.redis(node, "DEL " + key)).isEqualTo("1");
    }
}
