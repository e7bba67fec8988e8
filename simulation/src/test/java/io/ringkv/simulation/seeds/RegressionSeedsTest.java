package io.ringkv.simulation.seeds;

import static io.ringkv.simulation.seeds.SeedsTest.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.Simulation;
import io.ringkv.simulation.settings.Fault;
import io.ringkv.simulation.settings.SimSettings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.EnumSet;

/** The seeds that once failed. */
class RegressionSeedsTest {
    /**
     * Seeds with the full slot count, whose runs later changes have altered, and the bug that each found:
     *
     * <ul>
     *   <li>1: a restarted node was refused as a second process of the same id
     *   <li>3, 21, 27: the tag of a request collided with the tag of the replication stream, and took its reply
     *   <li>46: rows that were not synced yet counted as acknowledged under fsync
     *   <li>79: a cancelled move created a replica set with the node's old disk
     *   <li>147: a slot transfer that stopped halfway lost the request ids of the rows that it had replaced
     *   <li>172: a delayed duplicate of a DELETE took effect after its client had the reply
     *   <li>500004: a key that was read during its purge kept its old state in memory
     *   <li>13202375, 266012012: term recovery waited for the suspect store of an earlier replica set
     *   <li>52772889: a record that was lost with an append was not proposed again
     *   <li>107929064, 202918804: bugs in the simulator itself
     * </ul>
     */
    @ParameterizedTest
    @ValueSource(
            longs = {
                1, 3, 21, 27, 46, 79, 147, 172, 500004, 13202375, 52772889, 107929064, 202918804,
                266012012
            })
    @Tag("long")
    void a_seed_that_once_failed_passes(long seed) {
        SimSettings drawn = spread(seed);
        Simulation.Outcome outcome =
                new Simulation(drawn.cluster(drawn.cluster().withSlots(Slots.COUNT))).run();
        assertThat(outcome.problems()).isEmpty();
    }

    /**
     * Regression seeds that need the small slot count that they draw. 97112383: a slot transfer sent rows first and
     * request ids last, so a retried write was applied again after a partial transfer. 145970521: a write replaced an
     * evicted key's tombstone before any disk had it, so the checker did not know of the eviction. 29: a node that restarted
     * unseen was not told that it had missed messages. 146862316: the check of the stored slot states did not expect a
     * slot whose rows were still being deleted. 258685295: a stream of messages that its receiver had dropped was delivered again.
     */
    @ParameterizedTest
    @ValueSource(longs = {97112383, 145970521, 29, 146862316, 258685295})
    @Tag("slow")
    void a_seed_that_once_failed_with_few_slots_passes(long seed) {
        SimSettings drawn = spread(seed);
        assertThat(new Simulation(drawn).run().problems()).isEmpty();
    }

    /** These seeds found their bugs without colocation. */
    private static SimSettings spread(long seed) {
        return SimSettings.draw(seed, SECONDS, Rules.ALL)
                .faults(EnumSet.complementOf(EnumSet.of(Fault.COLOCATE)));
    }
}
