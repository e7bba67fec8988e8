package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.scenario.Scenario;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LongTtlScenarioTest extends Scenario {
    @ParameterizedTest
    @ValueSource(longs = {10_000_000_000L, 9_000_000_000_000_000L})
    void a_ttl_whose_nanoseconds_overflow_is_kept(long seconds) {
        script.redis(replicas.get(1), "SET " + KEY + " v EX " + seconds);
        script.seconds(3);

        assertThat(Long.parseLong(script.redis(replicas.get(2), "TTL " + KEY)))
                .isBetween(seconds - 10, seconds);
        assertThat(value()).isEqualTo("v");
    }
}
