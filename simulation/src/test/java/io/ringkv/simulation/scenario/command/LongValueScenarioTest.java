package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.settings.CrossSlot;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;

/** Long strings without pages, of which the row caches hold only the newest. */
@Tag("thorough")
class LongValueScenarioTest {
    private static final String VALUE = "0123456789".repeat(2_000);

    private final Script script = new Script(withRowCachesOf512KiB());
    private final List<String> keys = script.keys("key", 150);
    private final List<SimHost> nodes = script.replicasOf(keys.get(0));
    private final SimHost node = nodes.get(1);

    private static SimSettings withRowCachesOf512KiB() {
        SimSettings settings = Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN);
        ClusterSettings cluster = settings.cluster();
        return settings.cluster(new ClusterSettings(
                cluster.nodes(),
                cluster.replicas(),
                cluster.durability(),
                8 << 10,
                cluster.sessionLifeNanos(),
                cluster.syncNanosMax(),
                cluster.driftPpm(),
                cluster.clockAheadMs(),
                cluster.scrubNanos(),
                cluster.coordinators(),
                cluster.leaseNanos(),
                cluster.slots(),
                cluster.storeLimit()));
    }

    @AfterEach
    void noInvariantIsBroken() {
        assertThat(script.broken()).isEmpty();
    }

    private void fill(CrossSlot setting) {
        script.set(setting);
        if (setting == CrossSlot.STRICT) {
            script.colocate();
        }
        keys.forEach(key -> assertThat(redis("SET " + key, VALUE)).isEqualTo("OK"));
    }

    private String redis(String command, String... more) {
        return script.redis(node, command, more);
    }

    private long rowsRead() {
        return nodes.stream()
                .mapToLong(each -> script.cluster().disks().of(each).rowsRead())
                .sum();
    }

    @ParameterizedTest
    @EnumSource(CrossSlot.class)
    void commands_that_need_no_value_read_none_from_the_store(CrossSlot setting) {
        fill(setting);
        long before = rowsRead();

        assertThat(redis("EXISTS " + String.join(" ", keys))).isEqualTo("150");
        for (String key : keys.subList(0, 10)) {
            assertThat(redis("TTL " + key)).isEqualTo("-1");
            assertThat(redis("TYPE " + key)).isEqualTo("string");
            assertThat(redis("STRLEN " + key)).isEqualTo("20000");
            assertThat(redis("SET " + key + " short NX")).isEqualTo("nil");
            assertThat(redis("SET " + key + " short XX")).isEqualTo("OK");
        }
        assertThat(redis("SET " + keys.get(10) + " short")).isEqualTo("OK");
        assertThat(redis("DEL " + String.join(" ", keys.subList(11, 15)))).isEqualTo("4");

        assertThat(rowsRead()).isEqualTo(before);
        assertThat(redis("GET " + keys.get(15))).isEqualTo(VALUE);
        assertThat(rowsRead()).as("the value had left the cache").isGreaterThan(before);
    }

    @ParameterizedTest
    @EnumSource(CrossSlot.class)
    void a_command_gets_the_value_after_another_has_needed_only_its_metadata(CrossSlot setting) {
        fill(setting);

        for (List<String> pair : List.of(keys.subList(0, 2), keys.subList(148, 150))) {
            String first = pair.get(0);
            String second = pair.get(1);
            RedisClient client = script.redis(node)
                    .send("MULTI")
                    .send("EXISTS " + first + " " + second)
                    .send("GETRANGE " + second + " -2 -1")
                    .send("APPEND " + first + " !")
                    .send("EXPIRE " + second + " 100")
                    .send("EXEC")
                    .send("MGET " + first + " " + second);
            script.waitFor("the replies", () -> client.received().size() == 7);

            assertThat(client.received().subList(5, 7))
                    .containsExactly(
                            "[2, 89, 20001, 1]", List.of(VALUE + "!", VALUE).toString());
        }
    }
}
