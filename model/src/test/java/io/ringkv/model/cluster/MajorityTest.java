package io.ringkv.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.view.Disk;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

class MajorityTest {
    @Test
    void itIsMoreThanHalf() {
        assertThat(Majority.of(1)).isEqualTo(1);
        assertThat(Majority.of(2)).isEqualTo(2);
        assertThat(Majority.of(3)).isEqualTo(2);
        assertThat(Majority.of(4)).isEqualTo(3);
        assertThat(Majority.of(5)).isEqualTo(3);
    }

    @Test
    void itIsCountedByDisksNotByNodes() {
        Disk first = new Disk("n1", "a");
        Disk second = new Disk("n2", "b");
        List<Disk> replicaSet = List.of(first, second, new Disk("n3", "c"));
        assertThat(Majority.of(replicaSet, Set.of(first, second)::contains)).isTrue();
        assertThat(Majority.of(replicaSet, Set.of(first, new Disk("n2", "x"))::contains))
                .isFalse();
    }
}
