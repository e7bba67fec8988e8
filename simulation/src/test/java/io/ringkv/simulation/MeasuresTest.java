package io.ringkv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.gossip.GossipMeasurement;
import io.ringkv.simulation.scale.ScaleMeasurement;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The measurements of large clusters are deterministic for a seed, and within the bounds that the design assumes. */
@Tag("slow")
class MeasuresTest {
    @Test
    void gossip_is_deterministic_for_a_seed() {
        assertThat(GossipMeasurement.measure(3, 20, 5, 10))
                .isEqualTo(GossipMeasurement.measure(3, 20, 5, 10));
    }

    @Test
    void gossip_traffic_per_node_does_not_grow_with_the_cluster() {
        GossipMeasurement few = GossipMeasurement.measure(1, 20, 0, 10);
        GossipMeasurement many = GossipMeasurement.measure(1, 200, 0, 10);
        assertThat(many.messages()).isBetween(5.9, 6.1);
        assertThat(many.bytes()).isLessThan(few.bytes() * 1.3);
    }

    @Test
    void a_new_view_spreads_in_rounds_that_grow_slower_than_the_cluster() {
        assertThat(GossipMeasurement.measure(1, 20, 0, 1).spreadSeconds()).isBetween(0.0, 5.0);
        assertThat(GossipMeasurement.measure(1, 320, 0, 1).spreadSeconds()).isBetween(0.0, 8.0);
    }

    @Test
    void where_no_packet_is_lost_only_the_dead_are_suspected() {
        GossipMeasurement measure = GossipMeasurement.measure(1, 50, 0, 60);
        assertThat(measure.falseSuspicions()).isZero();
        assertThat(measure.suspectedSeconds()).isBetween(0.0, 4.0);
        assertThat(measure.knownSeconds()).isBetween(0.0, 8.0);
    }

    @Test
    void a_node_death_is_one_log_entry_at_any_cluster_size() {
        ScaleMeasurement measure = ScaleMeasurement.measure(20);
        assertThat(measure.entries()).isEqualTo(1);
        assertThat(measure.entryBytes()).isLessThan(100_000);
        assertThat(measure.viewBytes()).isGreaterThan(measure.pushBytes());
        assertThat(measure.pushBytes()).isPositive();
    }
}
