package io.ringkv.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

class PlacementsTest {
    private static final RequestMix MIX = new RequestMix(0, new Values(1, 1), "");

    private static List<Integer> ports(Map<String, NumberedKeys> keys, int connections) {
        return Placements.targets(
                        keys,
                        connections,
                        new ConnectionSetup(new byte[0], null),
                        (serverKeys, number) -> new Workload(MIX, serverKeys, number))
                .stream()
                .map(target -> target.server().getPort())
                .toList();
    }

    @Test
    void a_server_gets_connections_in_proportion_to_its_keys() {
        Map<String, NumberedKeys> keys = NumberedKeys.of("k", 100)
                .groupBy(key -> "127.0.0.1:" + (key[key.length - 1] < '6' ? 1 : 2));
        assertThat(ports(keys, 5)).containsExactly(1, 1, 1, 2, 2);
        assertThat(ports(keys, 1)).containsExactly(1);
    }

    @Test
    void keys_without_a_server_are_left_out() {
        Map<String, NumberedKeys> keys =
                NumberedKeys.of("k", 12).groupBy(key -> key[key.length - 1] == '1' ? "a" : null);
        assertThat(keys).containsOnlyKeys("a");
        NumberedKeys serverKeys = keys.values().iterator().next();
        assertThat(serverKeys.size()).isEqualTo(2);
        assertThat(new String(serverKeys.key(1), StandardCharsets.US_ASCII))
                .isEqualTo("k000000011");
    }
}
