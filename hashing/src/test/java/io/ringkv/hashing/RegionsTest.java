package io.ringkv.hashing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

class RegionsTest {
    /** Each node is named after its location. */
    private static Placement placement(String locations, int replicas) {
        String[] all = locations.split(" ", -1);
        return Placement.compute(
                IntStream.range(0, all.length)
                        .mapToObj(i -> new RingMember(all[i] + "-" + i, 1, all[i]))
                        .toList(),
                new RingSettings(replicas, 100, 0.1));
    }

    private static long mostWithOnePrefix(List<String> nodes, String separator) {
        Map<String, Long> counts = nodes.stream()
                .collect(Collectors.groupingBy(
                        id -> id.substring(0, id.indexOf(separator)), Collectors.counting()));
        return counts.values().stream().max(Long::compare).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "eu/a eu/b eu/c eu/d eu/e us/a ap/a, 3, 1, 1",
        "eu/ eu/ us/ us/ ap/ ap/, 3, 1, 1",
        "eu/a eu/a eu/b us/a us/b us/b ap/a ap/b, 5, 2, 1",
        "eu/a eu/a eu/b eu/b us/a, 3, 2, 1"
    })
    void replicasAreSpreadOverRegionsAndThenOverZones(
            String locations, int replicas, int inRegion, int inZone) {
        Placement placement = placement(locations, replicas);
        for (int slot = 0; slot < Slots.ALL; slot++) {
            assertThat(mostWithOnePrefix(placement.replicasOf(slot), "/")).isEqualTo(inRegion);
            assertThat(mostWithOnePrefix(placement.replicasOf(slot), "-")).isEqualTo(inZone);
        }
    }

    @Test
    void aPreferredRegionGetsAllPrimariesEvenlyAndMovesNoData() {
        Placement plain = placement("eu/a eu/b us/a us/b ap/a", 3);
        Placement preferring = plain.preferring("us");

        Map<String, Long> primaries = IntStream.range(0, Slots.ALL)
                .mapToObj(slot -> preferring.replicasOf(slot).get(0))
                .collect(Collectors.groupingBy(id -> id, Collectors.counting()));

        assertThat(primaries).containsOnlyKeys("us/a-2", "us/b-3");
        assertThat(primaries.values()).allMatch(count -> count < Slots.ALL * 0.56);
        assertThat(IntStream.range(0, Slots.ALL))
                .allMatch(slot -> preferring.replicasOf(slot).containsAll(plain.replicasOf(slot)));
    }

    @ParameterizedTest
    @CsvSource({
        "eu/a, eu/a, 0",
        "eu/a, eu/b, 1",
        "eu/, eu/, 1",
        "eu/a, europe/a, 2",
        "eu/a, us/a, 2",
        "a, a, 2"
    })
    void distance(String one, String other, int expected) {
        assertThat(Locations.distance(one, other)).isEqualTo(expected);
    }
}
