package io.ringkv.hashing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class ShardsTest {
    private static Placement placement(int... shardCounts) {
        List<RingMember> members = IntStream.range(0, shardCounts.length)
                .boxed()
                .flatMap(node -> IntStream.range(0, shardCounts[node])
                        .mapToObj(shard -> RingMember.of(Shards.id("n" + node, shard))))
                .toList();
        return Placement.compute(members, RingSettings.DEFAULT);
    }

    private static Stream<List<String>> replicaSets(Placement placement) {
        return IntStream.range(0, Slots.ALL).mapToObj(placement::replicasOf);
    }

    @Test
    void anIdNamesItsNodeAndItsIndex() {
        assertThat(Shards.id("n1", 0)).isEqualTo("n1");
        assertThat(Shards.nodeOf(Shards.id("n1", 12))).isEqualTo("n1");
        assertThat(Shards.indexOf(Shards.id("n1", 12))).isEqualTo(12);
        assertThat(Shards.sameNode("n1", "n1@3")).isTrue();
        assertThat(Shards.sameNode("n1@3", "n10@3")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1@", "n1@0", "n1@01", "n1@64", "n1@1@2", "n1@x", "n1@99999999999"})
    void aMalformedIndexIsInvalid(String id) {
        assertThat(Shards.hasValidIndex(id)).isFalse();
    }

    @Test
    void shardsChangeNeitherTheNodesOfASlotNorTheirOrder() {
        assertThat(replicaSets(placement(12, 1, 3, 2))
                        .map(shards -> shards.stream().map(Shards::nodeOf).toList())
                        .toList())
                .isEqualTo(replicaSets(placement(1, 1, 1, 1)).toList());
    }

    @Test
    void oneNodeHasOneReplicaHoweverManyShardsItHas() {
        Map<List<String>, Long> slots = replicaSets(placement(4))
                .collect(Collectors.groupingBy(set -> set, Collectors.counting()));

        assertThat(slots.keySet()).hasSize(4).allMatch(set -> set.size() == 1);
        assertThat(slots.values()).allMatch(count -> count >= Slots.ALL / 4);
    }

    @Test
    void nodesWithEquallyManyShardsReplicateFromShardToShard() {
        assertThat(replicaSets(placement(11, 11, 11))
                        .filter(set ->
                                set.stream().map(Shards::indexOf).distinct().count() > 1))
                .isEmpty();
    }
}
