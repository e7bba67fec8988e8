package io.ringkv.simulation.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;

import org.junit.jupiter.api.Test;

class SimSettingsTest {
    @Test
    void with_two_replicas_no_disk_is_lost_whatever_the_seed_drew() {
        int lost = 0;
        for (long seed = 1; seed <= 50; seed++) {
            SimSettings drawn = SimSettings.draw(seed, 60, Rules.ALL);
            lost += drawn.faults().has(Fault.WIPE) ? 1 : 0;
            FaultSettings faults = drawn.sized(2, 2).faults();
            assertThat(faults.has(Fault.WIPE) || faults.has(Fault.REMOVE)).isFalse();
        }
        assertThat(lost).as("seeds that wipe a disk with three replicas").isPositive();
    }

    @Test
    void a_single_coordinator_gets_no_faults_that_need_a_group() {
        int inGroups = 0;
        for (long seed = 1; seed <= 50; seed++) {
            SimSettings drawn = SimSettings.draw(seed, 60, Rules.ALL);
            inGroups += drawn.faults().has(Fault.COORDINATOR_MEMBERS) ? 1 : 0;
            FaultSettings faults = drawn.coordinators(1).faults();
            assertThat(faults.meanNanos().keySet()).noneMatch(Fault::needsCoordinatorGroup);
        }
        assertThat(inGroups)
                .as("seeds that replace a member of a coordinator group")
                .isPositive();
    }
}
