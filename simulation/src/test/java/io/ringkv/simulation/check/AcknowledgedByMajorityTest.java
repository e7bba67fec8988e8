package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class AcknowledgedByMajorityTest {
    private static AcknowledgedByMajority withThreeVoters(boolean synced) {
        AcknowledgedByMajority invariant = new AcknowledgedByMajority(synced);
        List<Disk> voters = List.of(Events.disk("n1"), Events.disk("n2"), Events.disk("n3"));
        invariant.assigned(new View.AssignedSlots(
                new Assignment(Events.TERM, "n1", 1, voters, List.of(), false, List.of()),
                SlotSet.ALL));
        return invariant;
    }

    private static void acknowledge(AcknowledgedByMajority invariant, Request.Builder put) {
        invariant.replied(Events.completed(put, Events.ok(1), null));
    }

    private static void assertViolated(AcknowledgedByMajority invariant, Request.Builder put) {
        assertThatThrownBy(() -> acknowledge(invariant, put))
                .isInstanceOf(SafetyViolation.class)
                .hasMessageContaining("n1 acknowledged version 5.1");
    }

    @Test
    void an_acknowledged_write_must_be_on_two_of_three_disks() {
        AcknowledgedByMajority invariant = withThreeVoters(false);
        invariant.stored(Events.stored("n1", 1, "a"));
        assertViolated(invariant, Events.put());
        invariant.stored(Events.stored("n2", 1, "a"));
        acknowledge(invariant, Events.put());
    }

    @Test
    void a_write_at_level_all_must_be_on_all_disks() {
        AcknowledgedByMajority invariant = withThreeVoters(false);
        invariant.stored(Events.stored("n1", 1, "a"));
        invariant.stored(Events.stored("n2", 1, "a"));
        assertViolated(invariant, Events.put().option(Option.LEVEL, "all"));
        invariant.stored(Events.stored("n3", 1, "a"));
        acknowledge(invariant, Events.put().option(Option.LEVEL, "all"));
    }

    @Test
    void unsynced_rows_do_not_count_under_fsync() {
        AcknowledgedByMajority invariant = withThreeVoters(true);
        invariant.stored(Events.stored("n1", 1, "a"));
        invariant.stored(Events.stored("n2", 1, "a"));
        assertViolated(invariant, Events.put());
        invariant.stored(Events.synced(Events.stored("n1", 1, "a")));
        invariant.stored(Events.synced(Events.stored("n2", 1, "a")));
        acknowledge(invariant, Events.put());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void only_a_delete_that_is_retried_after_its_purge_may_count_a_disk_without_the_key(
            boolean isRetried, boolean isKeyRemoved) {
        AcknowledgedByMajority invariant = withThreeVoters(false);
        Request.Builder delete = Request.builder(Verb.DELETE)
                .option(Option.LEVEL, "all")
                .option(Option.REQUEST_ID, "1700-ab-1")
                .argument("k");
        invariant.stored(Events.stored("n3", 0, "a"));
        invariant.requested(delete.build());
        invariant.stored(Events.deleted("n1", 1));
        invariant.stored(Events.deleted("n2", 1));
        invariant.removed(Events.disk("n1"), "k");
        if (isRetried) {
            invariant.requested(delete.build());
        }
        if (isKeyRemoved) {
            invariant.removed(Events.disk("n3"), "k");
        }

        if (isRetried && isKeyRemoved) {
            acknowledge(invariant, delete);
        } else {
            assertViolated(invariant, delete);
        }
    }
}
