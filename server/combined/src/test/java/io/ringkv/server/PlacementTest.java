package io.ringkv.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.runtime.process.ServerMain;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

class PlacementTest {
    @ParameterizedTest
    @CsvSource({
        "--id=s1, true",
        "--shards=2, false",
        "--placement=spread, false",
        "--cross-slot=relaxed, false",
        "--shards=2 --placement=colocated, true"
    })
    void a_server_starts_colocated_unless_it_is_asked_to_scale_out(
            String options, boolean isColocated) {
        BothRolesCommand command = new BothRolesCommand();

        assertThat(ServerMain.problems(
                        command, Map.of("KV_MAX_VALUE_BYTES", "1024"), options.split(" ")))
                .isEmpty();

        assertThat(command.settings().coordinator().cluster().colocation().isColocated())
                .isEqualTo(isColocated);
    }
}
